// What a pattern search will cost.
//
// Lua's matcher backtracks and cannot be interrupted, so a short pattern can keep it busy for years. No formula tells such a search from an
// ordinary one on a long string. So the search is tried here first, with the same choices in the same order (Lua 5.4 manual, section
// 6.4.1), and its steps are counted. Only the count is used: all results come from Lua. Tested by
// tests/adapters/objects/lua_limits_test.cpp.
#include "adapters/objects/lua_pattern.hpp"

#include <algorithm>
#include <array>
#include <cctype>

namespace clio::lua {
namespace {

constexpr std::size_t kNoMatch = std::string_view::npos;
constexpr std::size_t kBytesForARound = 32;  // where whole strings are compared

bool in_named_class(unsigned char letter, unsigned char name) {
  int holds = 0;
  switch (name | 0x20) {
    case 'a': holds = std::isalpha(letter); break;
    case 'c': holds = std::iscntrl(letter); break;
    case 'd': holds = std::isdigit(letter); break;
    case 'g': holds = std::isgraph(letter); break;
    case 'l': holds = std::islower(letter); break;
    case 'p': holds = std::ispunct(letter); break;
    case 's': holds = std::isspace(letter); break;
    case 'u': holds = std::isupper(letter); break;
    case 'w': holds = std::isalnum(letter); break;
    case 'x': holds = std::isxdigit(letter); break;
    case 'z': holds = letter == 0 ? 1 : 0; break;
    default: return letter == name;
  }
  return (holds != 0) == (name >= 'a');
}

/// `item` stands for one character: a, ., %d or [a-z].
bool in_item(unsigned char letter, std::string_view item) {
  const auto at = [&](std::size_t i) { return static_cast<unsigned char>(item[i]); };
  if (item.size() == 1) return item[0] == '.' || at(0) == letter;
  if (item[0] == '%') return in_named_class(letter, at(1));
  const bool negated = item[1] == '^';
  bool found = false;
  for (std::size_t i = negated ? 2 : 1; i + 1 < item.size() && !found;) {
    const std::size_t size = item[i] == '%' ? 2 : item[i + 1] == '-' && i + 3 < item.size() ? 3 : 1;
    found = size == 2 ? in_named_class(letter, at(i + 1)) : at(i) <= letter && letter <= at(i + size - 1);
    i += size;
  }
  return found != negated;
}

/// The item for one character at the beginning of a pattern; empty if it is malformed.
std::string_view first_item(std::string_view pattern) {
  if (pattern.starts_with('%')) return pattern.substr(0, pattern.size() < 2 ? 0 : 2);
  if (!pattern.starts_with('[')) return pattern.substr(0, 1);
  const std::size_t first = pattern.starts_with("[^") ? 2 : 1;
  for (std::size_t i = first; i < pattern.size(); i += pattern[i] == '%' ? 2 : 1) {
    if (pattern[i] == ']' && i != first) return pattern.substr(0, i + 1);
  }
  return {};
}

class TrialSearch {
 public:
  TrialSearch(std::string_view subject, std::uint64_t limit) : subject_(subject), limit_(limit) {}

  std::uint64_t run(const PatternSearch& search) {
    const bool anchored = search.anchors && search.pattern.starts_with('^');
    std::size_t last_end = kNoMatch;
    std::uint64_t matches = 0;
    for (std::size_t at = search.start; at <= subject_.size() && matches < search.matches && !over();) {
      const std::size_t end = match(at, search.pattern.substr(anchored ? 1 : 0), 0, 0);
      if (anchored) break;
      if (end == kNoMatch || end == last_end) {
        ++at;
      } else {
        at = last_end = end;
        ++matches;
        rounds_ += search.escapes;
      }
    }
    return rounds_;
  }

 private:
  static constexpr int kDepthMax = 256;  // Lua gives up at 200
  static constexpr std::size_t kOpen = kNoMatch, kPosition = kNoMatch - 1;
  struct Capture {
    std::size_t begin, size;
  };

  [[nodiscard]] bool over() const { return refused_ || rounds_ > limit_; }
  /// Lua raises an error here.
  std::size_t refuse() {
    refused_ = true;
    return kNoMatch;
  }
  bool fits(std::size_t at, std::string_view item) {
    rounds_ += 1 + item.size() / 8;
    return at < subject_.size() && in_item(static_cast<unsigned char>(subject_[at]), item);
  }

  /// Where the match of `pattern` from `at` ends. `captures` have been opened so far.
  std::size_t match(std::size_t at, std::string_view pattern, std::size_t captures, int depth) {
    if (depth > kDepthMax) return refuse();
    ++rounds_;
    while (!pattern.empty() && at != kNoMatch && !over()) {
      if (pattern[0] == '(' || pattern[0] == ')') return capture(at, pattern, captures, depth + 1);
      if (pattern == "$") return at == subject_.size() ? at : kNoMatch;
      if (special(at, pattern, captures)) continue;
      const std::string_view item = first_item(pattern);
      if (item.empty()) return refuse();
      pattern.remove_prefix(item.size());
      const char times = pattern.empty() ? ' ' : pattern[0];
      const bool optional = times == '*' || times == '-' || times == '?', repeated = optional || times == '+';
      if (repeated) pattern.remove_prefix(1);
      if (!fits(at, item)) {
        if (!optional) return kNoMatch;
      } else if (!repeated) {
        ++at;
      } else if (const std::size_t end = repeat(at, item, times, pattern, captures, depth + 1); end != kNoMatch || times != '?') {
        return end;
      }
    }
    return over() ? kNoMatch : at;
  }

  /// Tries the rest of the pattern after each number of repetitions. The item fits at `at`.
  std::size_t repeat(std::size_t at, std::string_view item, char times, std::string_view rest, std::size_t captures, int depth) {
    if (times == '?') return match(at + 1, rest, captures, depth);
    std::size_t end = kNoMatch;
    if (times == '-') {
      while ((end = match(at, rest, captures, depth)) == kNoMatch && !over() && fits(at, item)) ++at;
      return end;
    }
    std::size_t longest = at + 1;
    while (!over() && fits(longest, item)) ++longest;
    const std::size_t shortest = times == '+' ? at + 1 : at;
    for (std::size_t next = longest + 1; next > shortest && end == kNoMatch && !over(); --next)
      end = match(next - 1, rest, captures, depth);
    return end;
  }

  std::size_t capture(std::size_t at, std::string_view pattern, std::size_t captures, int depth) {
    if (pattern[0] == '(') {
      if (captures == captures_.size()) return refuse();
      const bool position = pattern.starts_with("()");
      captures_[captures] = {at, position ? kPosition : kOpen};
      return match(at, pattern.substr(position ? 2 : 1), captures + 1, depth);
    }
    std::size_t open = captures;
    while (open > 0 && captures_[open - 1].size != kOpen) --open;
    if (open == 0) return refuse();
    Capture& closed = captures_[open - 1];
    closed.size = at - closed.begin;
    const std::size_t end = match(at, pattern.substr(1), captures, depth);
    closed.size = kOpen;
    return end;
  }

  /// Takes %b, %f or a back reference off the pattern and moves `at`. False if the pattern begins with something else.
  bool special(std::size_t& at, std::string_view& pattern, std::size_t captures) {
    if (pattern[0] != '%' || pattern.size() < 2) return false;
    std::size_t size = 2;
    if (pattern[1] == 'b') {
      size = 4;
      at = pattern.size() < size ? refuse() : balanced(at, pattern[2], pattern[3]);
    } else if (pattern[1] == 'f') {
      const std::string_view set = first_item(pattern.substr(2));
      size += set.size();
      at = set.starts_with('[') ? frontier(at, set) : refuse();
    } else if (pattern[1] >= '0' && pattern[1] <= '9') {
      const auto number = static_cast<std::size_t>(pattern[1] - '1');
      at = number < captures && captures_[number].size != kOpen ? again(at, captures_[number]) : refuse();
    } else {
      return false;
    }
    rounds_ += 1 + size / 8;
    pattern.remove_prefix(std::min(size, pattern.size()));
    return true;
  }

  std::size_t balanced(std::size_t at, char opens, char closes) {
    if (!subject_.substr(at).starts_with(opens)) return kNoMatch;
    for (std::size_t open = 1; ++at < subject_.size(); ++rounds_) {
      if (subject_[at] != closes)
        open += subject_[at] == opens ? 1 : 0;
      else if (--open == 0)
        return at + 1;
    }
    return kNoMatch;
  }

  [[nodiscard]] std::size_t frontier(std::size_t at, std::string_view set) const {
    const auto inside = [&](std::size_t i) { return in_item(static_cast<unsigned char>(i < subject_.size() ? subject_[i] : '\0'), set); };
    return !inside(at - 1) && inside(at) ? at : kNoMatch;
  }

  std::size_t again(std::size_t at, const Capture& earlier) {
    if (earlier.size > subject_.size() - at) return kNoMatch;
    rounds_ += earlier.size / kBytesForARound;
    return subject_.substr(at).starts_with(subject_.substr(earlier.begin, earlier.size)) ? at + earlier.size : kNoMatch;
  }

  std::string_view subject_;
  std::uint64_t limit_, rounds_ = 0;
  bool refused_ = false;
  std::array<Capture, 32> captures_{};
};

std::uint64_t rounds_of_plain(std::string_view subject, std::string_view wanted, std::uint64_t limit) {
  std::uint64_t rounds = 0;
  for (std::size_t at = 0; !wanted.empty() && rounds <= limit; ++at) {
    at = subject.find(wanted[0], at);
    if (at == kNoMatch || subject.size() - at < wanted.size()) break;
    std::size_t same = 0;
    for (; same < wanted.size(); same += kBytesForARound) {
      ++rounds;
      if (!subject.substr(at + same).starts_with(wanted.substr(same, kBytesForARound))) break;
    }
    if (same >= wanted.size()) break;
  }
  return rounds;
}

}  // namespace

std::uint64_t rounds_of(const PatternSearch& search, std::uint64_t limit) {
  if (search.start > search.subject.size()) return 0;
  if (search.plain) return rounds_of_plain(search.subject.substr(search.start), search.pattern, limit);
  return TrialSearch(search.subject, limit).run(search);
}

}  // namespace clio::lua
