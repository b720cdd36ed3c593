// Prints what differs between two real runs on arm64: the counter, signed pointers, and a random number if the processor offers one.
#include <stdio.h>
#include <sys/auxv.h>

int main(void) {
  unsigned long counter = 0, frequency = 0, pointer = 4096, code = 0, number = 0;
  asm volatile(".arch armv8.5-a+rng; mrs %0, cntvct_el0; mrs %1, cntfrq_el0; paciza %2; pacga %3, %2, %2"
               : "=r"(counter), "=r"(frequency), "+r"(pointer), "=r"(code));
  if (getauxval(AT_HWCAP2) & HWCAP2_RNG) asm volatile(".arch armv8.5-a+rng; mrs %0, rndr" : "=r"(number) : : "cc");
  printf("counter %lu at %lu Hz, pointer %lx, code %lx, number %lx\n", counter, frequency, pointer, code, number);
}
