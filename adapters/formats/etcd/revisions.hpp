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

/// Speeds up the check of an etcd report by deducing from the responses which request may have created which revision. The deductions do
/// not rely on real time: they hold in every order of the requests that explains all responses. Borrows the requests.
class Revisions {
 public:
  explicit Revisions(std::span<const Request> requests);

  /// `request` is a transaction or lease revocation that got no response. Returns the revisions that it may have created, in ascending
  /// order, so that the checker need not try it at any other revision. Returns nullopt if the revisions cannot be deduced, or if there are
  /// too many candidates.
  [[nodiscard]] std::optional<std::vector<Revision>> creatable_by(const Request& request) const;
  /// True if some response contains the value that the put writes.
  [[nodiscard]] bool is_shown(const Step& put) const { return shown_.contains({put.key, put.value}); }
  /// Returns a time before which the store cannot have reached this revision, assuming that the store is linearizable.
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

  std::map<Write, std::set<const Request*>> writers_;  // for each key and value, the requests that may have put it
  std::set<Write> shown_;
  // The leases used by puts whose responses were lost. Such a put may have failed because its lease no longer existed.
  std::set<std::int64_t> maybe_missing_leases_;
  std::map<const Request*, Revision> created_;  // the revision that a request is known to have created
  std::set<Revision> claimed_;                  // the revisions in created_
  std::vector<Revision> unclaimed_;             // the revisions that no request is known to have created, ascending
  // puts_[key][m] == r means that the key was put at revision m, and is known to be unchanged up to revision r.
  std::map<std::string, std::map<Revision, Revision>> puts_;
  std::map<Revision, std::set<std::string>> keys_put_;
  /// The results of not_reached_before(), by revision. A request that returned an older revision must have run before the store reached
  /// this one. So each entry is the latest call time among the requests that returned before any response reported this revision or higher.
  std::map<Revision, Time> latest_call_;
};

}  // namespace clio::etcd
