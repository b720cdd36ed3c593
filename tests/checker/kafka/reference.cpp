// Every question is answered by a scan of the whole history. Nothing is shared with checker/kafka.
#include "tests/checker/kafka/reference.hpp"

#include <algorithm>

namespace clio::kafka_test {
namespace {

struct Seen {
  std::string key;
  int offset, message;
  const Step* by;
};

bool is_ok(const Step& step, const char* f) { return step.f == f && step.type == "ok"; }
bool is_blind(const Step& step) { return step.f == "poll" && step.type != "ok"; }

template <class Items, class Predicate>
bool some(const Items& items, const Predicate& predicate) {
  return std::any_of(items.begin(), items.end(), predicate);
}

class Definitions {
 public:
  explicit Definitions(const std::vector<Step>& steps) : steps_(steps) {
    for (const Step& step : steps) {
      if (is_ok(step, "send")) seen_.push_back({step.key, step.offset, step.message, &step});
      if (!is_ok(step, "poll")) continue;
      for (const auto& [key, pairs] : step.polled) {
        for (const auto& [offset, message] : pairs) seen_.push_back({key, offset, message, &step});
      }
    }
  }

  std::set<std::string> faults() && {
    for (const Seen& seen : seen_) judge_message(seen);
    for (const Step& step : steps_) {
      if (is_ok(step, "poll")) judge_poll(step);
      if (is_ok(step, "assign")) judge_assign(step);
      if (step.f == "send" && step.type != "fail") judge_order(step);
    }
    for (const Step& step : steps_) {
      if (is_ok(step, "send")) judge_delivery(step);
    }
    return std::move(faults_);
  }

 private:
  /// Where the client of a poll stands in a key.
  struct Standing {
    bool assigned = false, rewound = false;
    std::optional<int> highest, asked;
  };

  void add_if(bool condition, const char* fault) {
    if (condition) faults_.insert(fault);
  }

  [[nodiscard]] Standing standing(const Step& poll, const std::string& key) const {
    Standing now;
    for (const Step& step : steps_) {
      if (step.process != poll.process || step.call >= poll.call) continue;
      if (is_ok(step, "assign")) {
        if (step.rewinds || !step.keys.contains(key)) now = {};
        now.assigned = step.keys.contains(key);
        now.rewound = step.rewinds;
        if (step.rewinds && now.assigned) now.asked = 0;
      }
      if (is_blind(step)) now.asked.reset();
      for (const Seen& seen : seen_) {
        if (seen.by != &step || step.f != "poll" || seen.key != key || (now.highest && seen.offset <= *now.highest)) continue;
        now.highest = seen.offset;
        now.asked = seen.offset + 1;
      }
    }
    if (poll.asked && poll.asked->contains(key)) now.asked = poll.asked->at(key);
    return now;
  }

  /// True if a message is known in [from, to).
  [[nodiscard]] bool known(const std::string& key, int from, int to) const {
    return some(seen_, [&](const Seen& seen) { return seen.key == key && from <= seen.offset && seen.offset < to; });
  }

  bool skips(const std::string& key, int from, int to) {
    for (int offset = from; offset < to; ++offset) passed_over_.emplace(key, offset);
    return known(key, from, to);
  }

  void judge_message(const Seen& a) {
    for (const Seen& b : seen_) {
      add_if(a.key == b.key && a.offset == b.offset && a.message != b.message, "inconsistent-offsets");
      add_if(a.key == b.key && a.offset != b.offset && a.message == b.message, "duplicate");
    }
    const auto sends = [&](const Step& step) { return step.f == "send" && step.key == a.key && step.message == a.message; };
    add_if(!some(steps_, sends), "unsent-message");
    for (const Step& send : steps_) {
      if (!sends(send)) continue;
      add_if(send.type == "fail", "G1a");
      add_if(send.type != "fail" && a.by->response < send.call, "G1c-realtime");
    }
  }

  void judge_poll(const Step& poll) {
    for (const auto& [key, pairs] : poll.polled) {
      if (pairs.empty()) continue;
      const Standing before = standing(poll, key);
      add_if(before.highest && pairs.front().first <= *before.highest, "nonmonotonic-poll");
      add_if(before.asked && skips(key, *before.asked, pairs.front().first), "poll-skip");
      for (std::size_t i = 1; i < pairs.size(); ++i) {
        add_if(pairs[i].first <= pairs[i - 1].first, "int-nonmonotonic-poll");
        add_if(skips(key, pairs[i - 1].first + 1, pairs[i].first), "int-poll-skip");
      }
    }
  }

  void judge_assign(const Step& assign) {
    for (const auto& entry : assign.committed) {
      const std::string& key = entry.first;
      const auto may_commit_anything = [&](const Step& step) {
        return is_blind(step) && step.call < assign.response && standing(step, key).assigned;
      };
      int highest = -1;
      for (const Seen& seen : seen_) {
        if (seen.key == key && seen.by->f == "poll" && seen.by->call < assign.response) highest = std::max(highest, seen.offset);
      }
      add_if(!some(steps_, may_commit_anything) && known(key, highest + 1, entry.second), "uncommitted-offset");
    }
  }

  void judge_order(const Step& send) {
    const auto own = std::ranges::find_if(seen_, [&](const Seen& seen) {
      return send.type == "ok" ? seen.by == &send : seen.key == send.key && seen.message == send.message;
    });
    if (own == seen_.end()) return;
    const auto is_higher = [&](const Step& step) {
      return is_ok(step, "send") && step.process == send.process && step.key == send.key && step.call < send.call &&
             step.offset >= own->offset;
    };
    add_if(some(steps_, is_higher), "nonmonotonic-send");
  }

  void judge_delivery(const Step& send) {
    const auto polled = [&](const auto& wanted) {
      return some(seen_, [&](const Seen& seen) { return seen.key == send.key && seen.by->f == "poll" && wanted(seen); });
    };
    const bool overtaken = polled([&](const Seen& seen) { return seen.offset >= send.offset; });
    const bool hidden = some(steps_, [&](const Step& step) { return is_blind(step) && standing(step, send.key).assigned; });
    const auto misses_it = [&](const Step& poll) {
      if (!is_ok(poll, "poll") || poll.call < send.response) return false;
      const auto is_later = [&](const Step& step) { return is_ok(step, "poll") && step.process == poll.process && step.call > poll.call; };
      const Standing before = standing(poll, send.key);
      return before.rewound && before.asked && *before.asked <= send.offset && !some(steps_, is_later) &&
             !some(seen_, [&](const Seen& seen) { return seen.by == &poll; });
    };
    if (polled([&](const Seen& seen) { return seen.message == send.message; })) {
      const bool at_the_end = polled([&](const Seen& seen) { return seen.offset >= send.offset && standing(*seen.by, seen.key).rewound; });
      add_if(!at_the_end && some(steps_, misses_it), "doubt");
    } else if (passed_over_.contains({send.key, send.offset}) || (overtaken && !hidden)) {
      faults_.insert("lost-write");
    } else {
      faults_.insert(some(steps_, misses_it) ? "unseen" : "doubt");
    }
  }

  const std::vector<Step>& steps_;
  std::vector<Seen> seen_;
  std::set<std::pair<std::string, int>> passed_over_;
  std::set<std::string> faults_;
};

}  // namespace

std::set<std::string> faults_by_definition(const std::vector<Step>& steps) { return Definitions(steps).faults(); }

}  // namespace clio::kafka_test
