// The ways in which a mutant's test program can end. The tests Mutants.Ending.* run expect_caught.cmake on each.
#include <gtest/gtest.h>

#include <csignal>
#include <cstdlib>
#include <stdexcept>

#include "checker/support/assert.hpp"

TEST(Ending, Passes) { SUCCEED(); }
TEST(Ending, Fails) { FAIL(); }
TEST(Ending, BreaksAnAssertion) { CLIO_ASSERT(false); }
TEST(Ending, Throws) { throw std::runtime_error("no such key"); }
TEST(Ending, Aborts) { std::abort(); }
TEST(Ending, Segfaults) { std::raise(SIGSEGV); }
TEST(Ending, Exits) { std::exit(1); }
