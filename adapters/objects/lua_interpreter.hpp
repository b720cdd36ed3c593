#pragma once

#include <boost/pool/pool.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>

struct lua_State;
struct lua_Debug;

namespace clio::lua {

/// A Lua interpreter with resource limits. Its memory is limited to kMemoryMax. Each step (the work between two calls of begin_step()) has
/// a limit on instructions and on CPU time, and raises a Lua error if it exceeds either. Only one thread may use the interpreter at a time.
class Interpreter {
 public:
  /// The maximum number of loop iterations in one call of a library function. This is enough to traverse any table that fits in kMemoryMax.
  static constexpr std::uint64_t kRoundsMax = 40'000'000;

  /// Throws std::bad_alloc.
  Interpreter();
  ~Interpreter();
  Interpreter(const Interpreter&) = delete;
  Interpreter& operator=(const Interpreter&) = delete;

  [[nodiscard]] lua_State* state() const { return state_; }
  /// Resets the limits on instructions and CPU time for a new step.
  void begin_step() { step_ = {}; }
  /// Library functions call this before a loop of `rounds` iterations that Lua cannot interrupt. Raises an error if a limit is exceeded.
  static void expect_rounds(lua_State* state, std::uint64_t rounds);

 private:
  using Pool = boost::pool<boost::default_user_allocator_malloc_free>;
  static constexpr std::size_t kPools = 6;

  struct Step {
    std::uint64_t instructions = 0, rounds = 0;
    std::optional<std::chrono::steady_clock::time_point> began;
    std::optional<std::chrono::nanoseconds> processor_time_at_start;
  };

  static Interpreter& of(lua_State* state);
  static void* allocate(void* self, void* block, std::size_t old_size, std::size_t size);
  static void on_instructions(lua_State* state, lua_Debug* event);
  static std::size_t pool_of(std::size_t size);
  void* take(std::size_t size, std::size_t pool);
  void give_back(void* block, std::size_t pool);
  void set_hook();
  [[nodiscard]] bool out_of_time();

  Pool pools_[kPools] = {Pool(16), Pool(32), Pool(64), Pool(128), Pool(256), Pool(512)};
  std::size_t used_ = 0;
  std::size_t used_at_hook_ = 0;
  Step step_;
  lua_State* state_ = nullptr;
};

}  // namespace clio::lua
