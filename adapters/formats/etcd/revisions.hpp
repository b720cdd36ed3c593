#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "adapters/formats/etcd/request.hpp"

namespace clio::etcd {

/// What the answers of a report tell about its revisions. It holds in every order of the requests in which all answers are right, whether
/// or not that order keeps real time. Borrows the requests.
class Revisions {
 public:
  explicit Revisions(std::span<const Request> requests);

  /// The revisions that an unanswered transaction or revocation may have created, in ascending order. It matters only where it creates one.
  /// Nothing if they are too many to list, or if it may matter elsewhere.
  [[nodiscard]] std::optional<std::vector<Revision>> creatable_by(const Request& request) const;
  /// Whether an answer shows the value that a put writes.
  [[nodiscard]] bool is_shown(const Step& put) const { return shown_.contains({put.key, put.value}); }
  /// A time before which a linearizable store cannot have reached the revision.
  [[nodiscard]] Time not_reached_before(Revision revision) const;

 private:
  using Write = std::pair<std::string, Value>;

  void learn_from(const Request& request);
  void learn_entry(const Entry& entry, bool has_value, Revision seen_at);
  void learn_put(const std::string& key, Revision modified, Revision seen_at);
  void learn_creator(Revision revision, const Request& request);
  [[nodiscard]] bool may_create(const Request& request, Revision revision) const;
  [[nodiscard]] bool branch_may_create(std::span<const Step> steps, Revision revision) const;
  [[nodiscard]] bool may_hold(const Condition& condition, Revision revision) const;

  std::map<Write, std::set<const Request*>> writers_;  // the requests that may have put it
  std::set<Write> shown_;
  std::set<std::int64_t> maybe_missing_leases_;               // of puts that were persisted, with an unknown result
  std::map<const Request*, Revision> created_;                // by the requests that are known to have created one
  std::set<Revision> claimed_;                                // the revisions in created_
  std::vector<Revision> unclaimed_;                           // the others that matter, ascending
  std::map<std::string, std::map<Revision, Revision>> puts_;  // by key and revision of a put: until which revision it is known to last
  std::map<Revision, std::set<std::string>> keys_put_;
  std::map<Revision, Time> latest_call_;  // of the requests that returned before the first answer with this revision or a higher one
};

}  // namespace clio::etcd
