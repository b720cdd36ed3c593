#pragma once

#include <dlfcn.h>

/// Looks up a function of libdw or libelf at run time, and returns a correctly typed pointer. Precondition: libdw() is not null.
#define CLIO_LIBDW(name)                                                                                 \
  ([] {                                                                                                  \
    static const auto loaded = reinterpret_cast<decltype(&(name))>(dlsym(clio::tracer::libdw(), #name)); \
    return loaded;                                                                                       \
  }())

namespace clio::tracer {

/// Returns the handle of elfutils' libdw, or null if it is not installed. The library is loaded on first use, so that it is optional and
/// does not slow down Clio's start-up.
inline void* libdw() {
  static void* const library = dlopen("libdw.so.1", RTLD_NOW | RTLD_LOCAL);
  return library;
}

}  // namespace clio::tracer
