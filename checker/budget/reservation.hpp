#pragma once

#include <cstddef>

#include "checker/limits.hpp"

namespace clio {

/// Reserves memory of the budget for tables that live as long as this does. Reserve before you allocate, so that a limit is noticed in time.
class Reservation {
 public:
  explicit Reservation(Budget& budget, std::size_t bytes = 0) : budget_(budget) { set(bytes); }
  ~Reservation() { budget_.release(bytes_); }
  Reservation(const Reservation&) = delete;
  Reservation& operator=(const Reservation&) = delete;

  /// Reserves this much in all.
  void set(std::size_t bytes) {
    if (bytes > bytes_) budget_.hold(bytes - bytes_);
    else budget_.release(bytes_ - bytes);
    bytes_ = bytes;
  }
  void add(std::size_t bytes) { set(bytes_ + bytes); }
  void remove(std::size_t bytes) { set(bytes_ - bytes); }
  /// Reserves more, and answers whether the budget has it. Reserves the bytes even when it returns false, so that the budget tells that its limit is reached.
  [[nodiscard]] bool may_add(std::size_t bytes) {
    add(bytes);
    return !budget_.spent();
  }
  [[nodiscard]] std::size_t bytes() const { return bytes_; }

 private:
  Budget& budget_;
  std::size_t bytes_ = 0;
};

}  // namespace clio
