// Tested by tests/checker/evidence/element_story_test.cpp, tests/checker/evidence/transcript_test.cpp and
// tests/checker/asynchronous/stories_test.cpp.

#include "checker/explain/objects/key_teller.hpp"

#include "checker/support/listed.hpp"

namespace clio {

std::string KeyTeller::in_order(OpId a, OpId b) const {
  return deed(a) + place(a) + " before " + whose(b, a) + " " + words_.did(b) + place(b);
}

std::string KeyTeller::some_of(std::span<const Value> values) const {
  constexpr std::size_t kNamedMax = 3;
  std::vector<std::string> names;
  for (const Value& one : values.first(std::min(values.size(), kNamedMax))) names.push_back(words_.text(one));
  if (values.size() > kNamedMax) names.push_back(std::to_string(values.size() - kNamedMax) + " more");
  return listed(names);
}

std::string KeyTeller::last_sight(OpId seen, OpId missing) const {
  if (in_real_time_order(history_, missing, seen)) {
    // Another replica may have had the value all along.
    const bool is_same_reader = history_.node(seen) == history_.node(missing) &&
                                (history_.node(seen) != kNoNode || history_.process(seen) == history_.process(missing));
    return is_same_reader ? "A later read" + where(seen) + " shows that update, so the store may not have settled yet."
                          : "A later read by " + process(seen) + where(seen) + " shows that update.";
  }
  if (history_.marked_final(seen)) return process(seen) + "'s final read" + where(seen) + " shows that update.";
  return "That update was last seen by " + process(seen) + where(seen) + ".";
}

std::string KeyTeller::as_steps(const std::vector<std::string>& steps) {
  std::string proof;
  for (const std::string& step : steps) proof += (proof.empty() ? "" : "\n") + with_capital(step) + ".";
  return proof;
}

std::vector<Edge> KeyTeller::against_order(OpId a, OpId b, const std::string& fact, Relation relation, const std::string& because) const {
  if (!in_core(a) || !in_core(b)) return {};
  return {{.from = a, .to = b, .relation = real_time() ? Relation::real_time : Relation::session_order, .because = fact},
          {.from = b, .to = a, .relation = relation, .key = history_.key(a), .because = because}};
}

std::vector<Edge> KeyTeller::each_first(OpId a, OpId b, const std::string& a_because, const std::string& b_because) const {
  if (!in_core(a) || !in_core(b)) return {};
  return {{.from = a, .to = b, .relation = Relation::write_order, .key = history_.key(a), .because = a_because},
          {.from = b, .to = a, .relation = Relation::write_order, .key = history_.key(a), .because = b_because}};
}

Story KeyTeller::from_nobody(OpId read, const std::string& finding) const {
  return make_story(Anomaly::thin_air_read, finding + ", but nobody had " + std::string(words_.put()) + " it", read, {read});
}

Story KeyTeller::without_source(OpId read, const std::string& finding, const Timeline& sources) const {
  OpId source = kNoOp;  // the latest failed one that did not come after the read
  for (const OpId op : sources.failed()) {
    if (!before(read, op) && (source == kNoOp || earlier_in_program(history_, source, op))) source = op;
  }
  if (source == kNoOp && sources.size() > 0) {
    const OpId later = sources.by_begin().front();
    const std::string put(kind(later) == Kind::erase ? "deleted" : sets_register(history_, later) ? "wrote" : words_.put());
    return make_story(Anomaly::future_read, finding + ", but " + process(later) + " " + put + " it only later" + place(later), read,
                      {read, later});
  }
  if (sources.failed().empty()) return from_nobody(read, finding);
  if (source == kNoOp) source = sources.failed().front();
  const std::string attempt = process(source) + "'s " + std::string(name_of(kind(source)));
  return make_story(Anomaly::aborted_read, finding + ", but " + attempt + " of it failed" + where(source), read, {read, source});
}

}  // namespace clio
