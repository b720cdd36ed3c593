#pragma once

#include <cstdint>
#include <deque>
#include <mutex>
#include <string>
#include <unordered_map>
#include <vector>

namespace clio::store {

/// Numbers items by their fingerprints, for several threads. The numbers depend on the timing of the threads. Items never move.
template <class Item>
class SharedNumbers {
 public:
  /// One thread's access, which needs no lock for the numbers that it has met before.
  class View {
   public:
    /// `numbers` must outlive the view.
    explicit View(SharedNumbers& numbers) : numbers_(numbers) {}

    Item& operator[](std::uint32_t number) {
      if (number >= items_.size()) catch_up();
      return *items_[number];
    }
    /// Calls `make` for the item if the fingerprint is new. Two threads may both call it, and then one item is dropped.
    template <class Make>
    std::uint32_t number_of(std::string fingerprint, const Make& make) {
      std::unique_lock lock(numbers_.mutex_);
      if (const auto known = numbers_.numbers_.find(fingerprint); known != numbers_.numbers_.end()) return known->second;
      lock.unlock();
      Item item = make();
      lock.lock();
      const auto [known, is_new] = numbers_.numbers_.try_emplace(std::move(fingerprint), numbers_.items_.size());
      if (!is_new) return known->second;
      numbers_.items_.push_back(std::move(item));
      numbers_.fingerprint_bytes_ += known->first.size();
      return known->second;
    }

   private:
    void catch_up() {
      const std::lock_guard lock(numbers_.mutex_);
      while (items_.size() < numbers_.items_.size()) items_.push_back(&numbers_.items_[items_.size()]);
    }

    SharedNumbers& numbers_;
    std::vector<Item*> items_;
  };

  /// The memory use, if an item needs `item_bytes` and as much again as its fingerprint.
  [[nodiscard]] std::size_t bytes(std::size_t item_bytes) {
    const std::lock_guard lock(mutex_);
    return 2 * fingerprint_bytes_ + items_.size() * item_bytes;
  }

 private:
  std::mutex mutex_;
  std::unordered_map<std::string, std::uint32_t> numbers_;
  std::deque<Item> items_;
  std::size_t fingerprint_bytes_ = 0;
};

}  // namespace clio::store
