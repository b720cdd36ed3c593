// Tested by tests/checker/evidence/version_order_test.cpp.
#include "adapters/declared_versions.hpp"

#include <string>
#include <utility>
#include <vector>

#include "adapters/asked_durations.hpp"
#include "adapters/restarted_versions.hpp"
#include "checker/history/user_object.hpp"

namespace clio {

HistoryOrErrors with_declared_versions(History history, const ReadOptions& options) {
  // A gate's swarm may choose lists, which show the order of their updates by themselves.
  const bool is_asked = options.version_order && !(options.is_for_a_gate && history.object() == Object::list);
  if (!is_asked && !history.header().version_order) return history;
  const auto reject = [&](std::size_t line, const std::string& why) {
    const std::string name = is_asked && !options.is_for_a_gate ? "--version-order" : "\"version_order\"";
    return Unexpected(std::vector<InputError>{{line, name + " cannot be applied: " + why}});
  };
  if (history.has_scans()) return reject(0, "it does not support scans");
  if (history.object() != Object::register_)
    return reject(0, "it supports only registers, and the object is " + std::string(object_name(history.header())));
  if (const std::optional<InputError>& lost = history.header().lost_version)
    return reject(lost->line, lost->message + ". Without the version order, Clio checks the values alone");
  if (const OpId op = find_restarted_version(history); op != kNoOp) {
    return reject(history.line(op),
                  "the key's version went back to " + std::to_string(*history.version(op)) +
                      ", possibly after a delete. Either the store restarts versions after a delete, or it reused a version by mistake. "
                      "Record a version that never restarts: mod_revision or header.revision for etcd, mzxid for ZooKeeper");
  }
  history = with_version_order(std::move(history));
  if (!history.columns().version.empty() || history.empty()) return history;
  return with_reader_note(history,
                          {"no-versions", "the version order has no effect on the verdicts, because no operation has a \"version\""});
}

}  // namespace clio
