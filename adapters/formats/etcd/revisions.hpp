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

/// Deduces facts about revisions from the responses in a report of etcd's robustness tests. The facts hold in every order of the requests
/// that is consistent with all responses, even if that order violates real time. Borrows the requests.
class Revisions {
 public:
  explicit Revisions(std::span<const Request> requests);

  /// For a transaction or lease revocation that got no response, returns the revisions that it may have created, in ascending order. The
  /// request affects the verdict only if it created one of these revisions. Returns nullopt if there are too many candidates, or if the
  /// request may affect the verdict in another way.
  [[nodiscard]] std::optional<std::vector<Revision>> creatable_by(const Request& request) const;
  /// True if some response contains the value that the put writes.
  [[nodiscard]] bool is_shown(const Step& put) const { return shown_.contains({put.key, put.value}); }
  /// Returns a lower bound on the time at which a linearizable store reached the revision.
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

  std::map<Write, std::set<const Request*>> writers_;  // the requests that may have put this value
  std::set<Write> shown_;
  std::set<std::int64_t> maybe_missing_leases_;  // leases of puts that were persisted with an unknown result
  std::map<const Request*, Revision> created_;   // the revision that a request is known to have created
  std::set<Revision> claimed_;                   // the revisions in created_
  std::vector<Revision> unclaimed_;              // the revisions that no request is known to have created, ascending
  // puts_[key][revision of a put] is the last revision at which the key is known to still have that put's value.
  std::map<std::string, std::map<Revision, Revision>> puts_;
  std::map<Revision, std::set<std::string>> keys_put_;
  /// The results of not_reached_before(), by revision. Let R be the first response that reports this revision or a higher one. The stored
  /// time is the latest call time of any request that returned before R.
  std::map<Revision, Time> latest_call_;
};

}  // namespace clio::etcd
