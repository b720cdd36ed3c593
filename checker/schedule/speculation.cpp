#include "checker/schedule/speculation.hpp"

#include <algorithm>
#include <utility>

namespace clio {

std::optional<std::chrono::nanoseconds> time_left_after(const Limits& limits, std::chrono::nanoseconds used) {
  return limits.time ? std::optional(*limits.time - std::min(used, *limits.time)) : std::nullopt;
}

Speculation::Speculation(std::span<const Model* const> rows, const Limits& limits, std::chrono::nanoseconds patience, Decide decide, std::span<const std::chrono::nanoseconds> used)
    : limits_(limits), progress_(limits.progress), patience_(patience), decide_(std::move(decide)) {
  limits_.progress = nullptr;
  impatient_ = patience_ <= std::chrono::nanoseconds(0) && limits.jobs > 1;
  for (const Model* model : rows) rows_.push_back({.model = model, .running = nullptr, .taken = {}, .failure = {}});
  for (std::size_t i = 0; i < used.size(); ++i) rows_[i].used = used[i];
  const std::size_t others = std::min<std::size_t>(limits.jobs, rows.size());
  if (limits.memory_bytes != 0) limits_.memory_bytes = std::max<std::size_t>(limits.memory_bytes / (4 * std::max<std::size_t>(others, 1)), 1);
  for (std::size_t t = 1; t < others; ++t) threads_.emplace_back([this] { wait_and_work(); });
}

Speculation::~Speculation() {
  {
    const std::lock_guard lock(mutex_);
    over_ = true;
    for (Row& row : rows_) {
      if (row.running != nullptr) row.running->stop();
    }
  }
  changed_.notify_all();
}

std::optional<Speculation::Taken> Speculation::take(std::size_t number) {
  std::unique_lock lock(mutex_);
  Row& row = rows_[number];
  row.settled = true;
  if (!impatient_) {
    row.begun = true;
    return std::nullopt;
  }
  if (!std::exchange(replaced_, true)) {
    threads_.emplace_back([this] {
      std::unique_lock its_lock(mutex_);
      work(its_lock);
    });
  }
  if (progress_ != nullptr) {
    progress_->done = number;
    progress_->total = rows_.size();
    progress_->phase = "models, several at once";
  }
  changed_.wait(lock, [&] { return row.taken || row.failure; });
  if (row.failure) std::rethrow_exception(row.failure);
  return std::move(row.taken);
}

void Speculation::drop(std::size_t number) {
  const std::lock_guard lock(mutex_);
  Row& row = rows_[number];
  row.settled = row.begun = true;
  if (row.running != nullptr) row.running->stop();
}

void Speculation::wait_and_work() {
  std::unique_lock lock(mutex_);
  if (!impatient_ && changed_.wait_for(lock, patience_, [&] { return over_; })) return;
  impatient_ = true;
  work(lock);
}

void Speculation::work(std::unique_lock<std::mutex>& lock) {
  while (!over_) {
    const auto open = std::find_if(rows_.begin(), rows_.end(), [](const Row& row) { return !row.begun; });
    if (open == rows_.end()) return;
    open->begun = true;
    decide(*open, lock);
  }
}

void Speculation::decide(Row& row, std::unique_lock<std::mutex>& lock) {
  const auto start = limits_.now();
  const auto others = std::count_if(rows_.begin(), rows_.end(), [&](const Row& other) { return &other != &row && !other.settled && !other.taken; });
  Limits limits = limits_;
  limits.jobs = std::max(1u, limits_.jobs / static_cast<unsigned>(others + 1));
  Budget budget(limits, time_left_after(limits, row.used));
  row.running = &budget;
  lock.unlock();
  std::optional<Finding> finding;
  std::exception_ptr failure;
  try {
    finding = decide_(*row.model, budget);
  } catch (...) {
    failure = std::current_exception();
  }
  lock.lock();
  row.running = nullptr;
  row.failure = failure;
  // An engine may also give up by itself when a table would not fit.
  const bool short_of_memory = finding && finding->answer == Answer::unknown && (budget.out_of_memory() || (limits.memory_bytes != 0 && !budget.spent_now()));
  if (finding) row.taken = Taken{*std::move(finding), std::chrono::duration_cast<std::chrono::nanoseconds>(limits_.now() - start), short_of_memory};
  changed_.notify_all();
}

}  // namespace clio
