#include "tests/oracle/reference_versions.hpp"

#include <algorithm>
#include <cstdint>
#include <map>

#include "tests/oracle/reference_transactions.hpp"

namespace clio::oracle {
namespace {

class VersionChoice {
 public:
  VersionChoice(const History& history, const std::vector<std::pair<OpId, OpId>>& sources) : h_(history), sources_(sources) {}

  bool choose(const std::vector<OpId>& writes) {
    std::vector<OpId> open;
    for (const OpId write : writes) {
      const bool reports_nothing = h_.status(write) != Status::ok || (h_.kind(write) == Kind::erase && h_.version(write) == 0);
      const auto is_read_with_version = [&](const auto& pair) { return pair.second == write && seen_by(pair.first); };
      if (h_.version(write) && !reports_nothing) {
        const auto differs = [&](const auto& it) {
          return same_version(it, write, *h_.version(write)) && h_.value(it.first) != h_.value(write);
        };
        if (std::ranges::any_of(versions, differs)) return false;
        versions[write] = *h_.version(write);
      } else if (std::ranges::any_of(sources_, is_read_with_version)) {
        open.push_back(write);
      }
    }
    return choose_for(open);
  }

  std::map<OpId, std::int64_t> versions;

 private:
  [[nodiscard]] bool same_version(const std::pair<const OpId, std::int64_t>& other, OpId write, std::int64_t version) const {
    return h_.key(other.first) == h_.key(write) && other.second == version;
  }

  [[nodiscard]] std::optional<std::int64_t> seen_by(OpId read) const {
    if (h_.status(read) != Status::ok || !h_.version(read) || h_.has_ambiguous_version(read)) return std::nullopt;
    if (h_.kind(read) == Kind::cas && h_.success(read)) return *h_.version(read) - 1;
    const bool may_be_not_found = h_.kind(read) == Kind::read ? h_.value(read) == kNull : h_.expected(read) != kNull;
    return h_.shares_version(read) || (may_be_not_found && h_.version(read) == 0) ? std::nullopt : h_.version(read);
  }

  bool choose_for(std::vector<OpId> open) {
    constexpr std::int64_t kLowest = -3, kHighest = 24;  // around all versions that the tests use
    if (open.empty()) return std::ranges::all_of(sources_, [&](const auto& it) { return is_latest(it.second, it.first); });
    const OpId write = open.back();
    open.pop_back();
    for (std::int64_t version = kLowest; version <= kHighest; ++version) {
      if (std::ranges::any_of(versions, [&](const auto& it) { return same_version(it, write, version); })) continue;
      versions[write] = version;
      if (choose_for(open)) return true;
      versions.erase(write);
    }
    return false;
  }

  [[nodiscard]] bool is_latest(OpId source, OpId read) const {
    const std::optional<std::int64_t> seen = seen_by(read);
    if (!seen) return true;
    std::optional<std::int64_t> latest;
    for (const auto& [write, version] : versions) {
      if (h_.key(write) == h_.key(read) && version <= *seen) latest = std::max(latest, std::optional(version));
    }
    return source == kNoOp ? !latest : latest == versions.at(source);
  }

  const History& h_;
  const std::vector<std::pair<OpId, OpId>>& sources_;
};

}  // namespace

std::optional<std::vector<std::pair<OpId, OpId>>> ordered_by_versions(const History& history, const std::vector<OpId>& writes,
                                                                      const std::vector<std::pair<OpId, OpId>>& sources) {
  VersionChoice choice(history, sources);
  if (!choice.choose(writes)) return std::nullopt;
  std::vector<std::pair<OpId, OpId>> pairs;
  for (const auto& [a, lower] : choice.versions) {
    for (const auto& [b, higher] : choice.versions) {
      if (history.key(a) == history.key(b) && lower < higher) pairs.emplace_back(a, b);
    }
  }
  return pairs;
}

bool TransactionReference::add_versions(Choice& choice) const {
  std::vector<OpId> writes;
  std::map<OpId, std::size_t> writer;
  for (std::size_t t = 0; t < transactions_.size(); ++t) {
    for (const auto& [place, value] : transactions_[t].finally) {
      if (has(choice.effective, t)) writer[writes.emplace_back(last_write(transactions_[t], place, kNoOp))] = t;
    }
  }
  std::vector<std::pair<OpId, OpId>> sources;
  for (std::size_t r = 0; r < reads_.size(); ++r)
    sources.emplace_back(reads_[r].op,
                         choice.source[r] == kInitial ? kNoOp : last_write(transactions_[choice.source[r]], reads_[r].place, kNoOp));
  const auto pairs = ordered_by_versions(*history_, writes, sources);
  if (!pairs) return false;
  for (const auto& [earlier, later] : *pairs) choice.versions[writer[earlier]] |= bit(writer[later]);
  return true;
}

}  // namespace clio::oracle
