// The unambiguous part of a history of texts.
//
// A text that was read begins with the value of the last write, or with the initial value: its base. Often only one base fits. If the
// process has met that base before, then nobody has written in between, so the text has only grown. Everything that the process did in
// between must then show in it: earlier reads as its beginning, appends somewhere inside, and writes not at all.
//
// Tested by tests/checker/sequential/text_reads_test.cpp.

#include "checker/engines/sequential/text_reads.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <span>
#include <string_view>
#include <utility>

namespace clio::sequential {
namespace {

std::string_view string_of(const History& history, ValueId value) { return *history.values().entry(value).as_string(); }

/// True if the value of `op` occurs in `text` where it would have to, had nobody written between `op` and the read of `text`.
bool may_show(const History& history, std::string_view text, OpId op) {
  const std::string_view value = string_of(history, history.value(op));
  return history.kind(op) == Kind::append ? text.contains(value) : text.starts_with(value);
}

/// The writes of a key by their values. kNoOp stands for the initial value.
class TextBases {
 public:
  TextBases(const BaseRelations& relations, KeyId key) {
    const History& history = relations.history();
    writes_.emplace(string_of(history, history.initial(key)), kNoOp);
    for (const OpId op : relations.on_key(key)) {
      if (history.kind(op) == Kind::write) writes_.emplace(string_of(history, history.value(op)), op);
    }
  }

  /// The base of `text` if exactly one fits.
  [[nodiscard]] std::optional<OpId> only(std::string_view text) const {
    std::optional<OpId> found;
    for (auto at = writes_.upper_bound(text); at != writes_.begin();) {
      --at;
      if (!text.starts_with(at->first)) {  // a base that sorts before it is a beginning of both
        const std::string_view::const_iterator end = std::mismatch(text.begin(), text.end(), at->first.begin(), at->first.end()).first;
        at = writes_.upper_bound(text.substr(0, static_cast<std::size_t>(end - text.begin())));
      } else if (std::exchange(found, at->second)) {
        return std::nullopt;
      }
    }
    return found;
  }

 private:
  std::multimap<std::string_view, OpId> writes_;
};

/// Adds the writes and appends that the reads among `core` may show, and sorts it.
std::vector<OpId> with_shown_changes(const BaseRelations& relations, KeyId key, const std::vector<OpId>& core) {
  const History& history = relations.history();
  std::vector<OpId> closed;
  std::copy_if(relations.on_key(key).begin(), relations.on_key(key).end(), std::back_inserter(closed), [&](OpId op) {
    return std::ranges::any_of(core, [&](OpId kept) {
      const bool read_and_change = history.kind(kept) == Kind::read && history.kind(op) != Kind::read;
      return kept == op || (read_and_change && may_show(history, string_of(history, history.value(kept)), op));
    });
  });
  return closed;
}

/// Up to three operations that contradict each other; empty if there are none. `session`: the ok operations of a process on the key.
std::vector<OpId> contradiction_in(const History& history, std::span<const OpId> session, const TextBases& bases) {
  std::map<OpId, std::size_t> met{{kNoOp, 0}};  // by base: the place in the session at which it was last known to be current
  for (std::size_t i = 0; i < session.size(); ++i) {
    const OpId op = session[i];
    if (history.kind(op) == Kind::write) met.try_emplace(op, i);
    if (history.kind(op) != Kind::read) continue;
    const std::string_view text = string_of(history, history.value(op));
    const std::optional<OpId> base = bases.only(text);
    if (!base) continue;
    const std::size_t since = std::exchange(met.try_emplace(*base, i).first->second, i);
    for (std::size_t j = since; j < i; ++j) {
      if (!may_show(history, text, session[j])) return {*base == kNoOp ? op : session[since], session[j], op};
    }
  }
  return {};
}

}  // namespace

std::optional<std::vector<OpId>> contradicting_text_read(const BaseRelations& relations, KeyId key) {
  const History& history = relations.history();
  std::map<ProcessId, std::vector<OpId>> sessions;
  for (const OpId op : relations.on_key(key)) {
    if (!relations.optional(op)) sessions[history.process(op)].push_back(op);
  }
  const TextBases bases(relations, key);
  for (auto& [process, session] : sessions) {
    std::ranges::sort(session, [&](OpId a, OpId b) { return relations.position(a) < relations.position(b); });
    const std::vector<OpId> core = contradiction_in(history, session, bases);
    if (!core.empty()) return with_shown_changes(relations, key, core);
  }
  return std::nullopt;
}

}  // namespace clio::sequential
