#pragma once

#include <dlfcn.h>

/// A function of libdw or of its libelf, with its declared type. Precondition: libdw() is not null.
#define CLIO_LIBDW(name)                                                                                 \
  ([] {                                                                                                  \
    static const auto loaded = reinterpret_cast<decltype(&(name))>(dlsym(clio::tracer::libdw(), #name)); \
    return loaded;                                                                                       \
  }())

namespace clio::tracer {

/// Null if elfutils' libdw is missing. It is loaded at its first use, so Clio starts as fast, and runs without it.
inline void* libdw() {
  static void* const library = dlopen("libdw.so.1", RTLD_NOW | RTLD_LOCAL);
  return library;
}

}  // namespace clio::tracer
