// The limits of one step of a script.
//
// Lua calls a hook every so many instructions. Counting them ends a plain endless loop at the same place on every machine. But one
// instruction or library call may touch all of the interpreter's memory, as when it joins two long strings or shifts a long list. So the
// hook also reads the clock, and it is called more often the more memory is in use. The few library calls whose time is not bounded by
// memory announce their work beforehand (lua_library.cpp). The limit is on processor time, so that a busy machine does not get a script
// refused. Tested by tests/adapters/objects/lua_limits_test.cpp.
#include "adapters/objects/lua_interpreter.hpp"

#include <algorithm>
#include <bit>
#include <cstdlib>
#include <cstring>
#include <ctime>
#include <lua.hpp>
#include <new>

#include "adapters/objects/lua_values.hpp"

namespace clio::lua {
namespace {

constexpr std::uint64_t kInstructionsMax = 30'000'000;
constexpr std::uint64_t kRoundsBetweenClockReadings = 100'000;
constexpr std::size_t kBytesBetweenHooks = std::size_t{1} << 26;  // if every instruction touched all memory
constexpr std::chrono::milliseconds kShortStep(10), kStepTimeMax(1000);

std::chrono::nanoseconds processor_time_of_thread() {
  timespec now{};
  if (clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now) != 0) return std::chrono::steady_clock::now().time_since_epoch();
  return std::chrono::seconds(now.tv_sec) + std::chrono::nanoseconds(now.tv_nsec);
}

/// `level`: where the script's function is on the call stack.
void raise_too_long(lua_State* state, int level, const char* hint) {
  luaL_where(state, level);
  lua_pushfstring(state, "runs for too long: %s", hint);
  lua_concat(state, 2);
  lua_error(state);
}

}  // namespace

Interpreter::Interpreter() {
  state_ = lua_newstate(allocate, this);  // NOLINT(*-prefer-member-initializer): allocate() reads state_
  if (state_ == nullptr) throw std::bad_alloc();
  set_hook();
}

Interpreter::~Interpreter() { lua_close(state_); }

Interpreter& Interpreter::of(lua_State* state) {
  void* self = nullptr;
  lua_getallocf(state, &self);
  return *static_cast<Interpreter*>(self);
}

/// Small blocks come and go with every call, so they are kept, by size.
void* Interpreter::allocate(void* self, void* block, std::size_t old_size, std::size_t size) {
  Interpreter& lua = *static_cast<Interpreter*>(self);
  if (size == 0) {
    if (block == nullptr) return nullptr;
    lua.used_ -= old_size;
    lua.give_back(block, pool_of(old_size));
    return nullptr;
  }
  if (block == nullptr) old_size = 0;
  if (size > old_size && size - old_size > kMemoryMax - lua.used_) return nullptr;
  const std::size_t pool = pool_of(size);
  void* moved = nullptr;
  if (block == nullptr) {
    moved = lua.take(size, pool);
  } else if (const std::size_t old_pool = pool_of(old_size); pool != old_pool) {
    moved = lua.take(size, pool);
    if (moved != nullptr) std::memcpy(moved, block, std::min(old_size, size)), lua.give_back(block, old_pool);
  } else {
    moved = pool == kPools ? std::realloc(block, size) : block;
  }
  if (moved != nullptr) lua.used_ += size - old_size;
  if (lua.used_ > 2 * lua.used_at_hook_ && lua.state_ != nullptr) lua.set_hook();  // lua_sethook() may be called at any time
  return moved;
}

void* Interpreter::take(std::size_t size, std::size_t pool) { return pool == kPools ? std::malloc(size) : pools_[pool].malloc(); }

void Interpreter::give_back(void* block, std::size_t pool) { pool == kPools ? std::free(block) : pools_[pool].free(block); }

/// Of blocks of up to 16, 32, ... 512 bytes; kPools for larger ones.
std::size_t Interpreter::pool_of(std::size_t size) {
  const auto pool = static_cast<std::size_t>(std::bit_width((std::max<std::size_t>(size, 1) - 1) / 16));
  return std::min(pool, kPools);
}

void Interpreter::set_hook() {
  used_at_hook_ = used_;
  lua_sethook(state_, on_instructions, LUA_MASKCOUNT, static_cast<int>(std::max<std::size_t>(kBytesBetweenHooks / used_, 8)));
}

void Interpreter::on_instructions(lua_State* state, lua_Debug* /*event*/) {
  Interpreter& lua = of(state);
  lua.step_.instructions += static_cast<std::uint64_t>(lua_gethookcount(state));
  if (lua.step_.instructions > kInstructionsMax || lua.out_of_time()) raise_too_long(state, 0, "is there an infinite loop?");
  if (2 * lua.used_ < lua.used_at_hook_) lua.set_hook();
}

void Interpreter::expect_rounds(lua_State* state, std::uint64_t rounds) {
  if (rounds > kRoundsMax) raise_too_long(state, 1, "a range is too large, or a pattern needs too much backtracking");
  Interpreter& lua = of(state);
  lua.step_.rounds += rounds;
  if (lua.step_.rounds < kRoundsBetweenClockReadings) return;
  lua.step_.rounds = 0;
  if (lua.out_of_time()) raise_too_long(state, 1, "is there an infinite loop?");
}

/// Processor time costs a system call, so short steps read only the wall clock.
bool Interpreter::out_of_time() {
  const auto now = std::chrono::steady_clock::now();
  if (!step_.began) step_.began = now;
  if (now - *step_.began < kShortStep) return false;
  if (!step_.processor_time_at_start) step_.processor_time_at_start = processor_time_of_thread();
  return now - *step_.began > kStepTimeMax && processor_time_of_thread() - *step_.processor_time_at_start > kStepTimeMax;
}

}  // namespace clio::lua
