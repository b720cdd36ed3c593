#include "checker/support/give_back_memory.hpp"

#include <cstdlib>
#ifdef __GLIBC__
#include <malloc.h>
#endif

namespace clio {

void give_back_memory() {
#ifdef __GLIBC__
  malloc_trim(0);
#endif
}

void give_back_large_blocks_at_once() {
#ifdef __GLIBC__
  mallopt(M_MMAP_THRESHOLD, 1 << 20);  // by itself glibc raises it to 32 MiB
#endif
}

}  // namespace clio
