// Tested by tests/testing/search/shrink_test.cpp.
#include "src/testing/search/passes.hpp"

#include <algorithm>
#include <limits>
#include <set>

#include "checker/support/sort_and_unique.hpp"
#include "src/testing/search/leave_out.hpp"
#include "src/testing/search/scenario_edits.hpp"

namespace clio::run::passes {
namespace {

constexpr Time kGaps[] = {10 * kMillisecond, 100 * kMillisecond, kSecond, 3 * kSecond, 6 * kSecond};
constexpr std::size_t kAll = std::numeric_limits<std::size_t>::max();

bool try_each(Shrinker& shrinker, const std::vector<Scenario>& candidates) {
  return std::ranges::any_of(candidates, [&](const Scenario& one) { return shrinker.try_out(one); });
}

/// The planned calls of the counterexample.
std::vector<const Invoked*> planned_core(const Shrinker& shrinker) {
  std::vector<const Invoked*> core;
  for (const std::size_t i : shrinker.finding().calls) {
    if (shrinker.record().invoked[i].place) core.push_back(&shrinker.record().invoked[i]);
  }
  return core;
}

Scenario with_pinned_calls(const Shrinker& shrinker) {
  Scenario scenario = shrinker.best();
  for (const Invoked& one : shrinker.record().invoked) {
    if (one.place) (*scenario.plan)[*one.place] = pinned(one);
  }
  return scenario;
}

/// `whole` has the plan of the best scenario, but perhaps with other times.
bool cut_from(Shrinker& shrinker, const Scenario& whole) {
  const std::optional<Time> failed_at = shrinker.finding().at;
  const std::vector<Time> moments = moments_of(whole);
  std::vector<Time> ends{failed_at.value_or(moments[moments.size() - std::min<std::size_t>(2, moments.size())])};
  // A run that is small already loses its calls and faults one by one.
  if (!failed_at && whole.plan->size() > 16) ends.insert(ends.end(), {whole.duration / 16, whole.duration / 4, whole.duration / 2});
  if (const std::vector<const Invoked*> core = planned_core(shrinker); !core.empty()) ends.push_back(core.back()->began);
  sort_and_unique(ends);
  std::vector<Scenario> candidates;
  for (const Time end : ends) candidates.push_back(cut_at(whole, end, shrinker.record().invoked));
  return try_each(shrinker, candidates);
}

/// What comes shortly before the failure, or shortly before one of the last faults, as a run of its own.
std::vector<Scenario> last_stretches(const Shrinker& shrinker) {
  const std::vector<const Invoked*> core = planned_core(shrinker);
  if (!shrinker.finding().at || core.empty()) return {};
  const Scenario& best = shrinker.best();
  const Time last = core.back()->began;
  std::vector<Time> starts{last - kSecond, last - 3 * kSecond};
  for (auto fault = best.schedule->rbegin(); fault != best.schedule->rend() && starts.size() < 4; ++fault) {
    if (fault->at <= last) starts.push_back(fault->at - kSecond / 2);
  }
  std::vector<Scenario> stretches;
  for (const Time start : starts) {
    Scenario stretch = starting_at(best, std::min(start, core.front()->call.at));
    for (Fault& fault : *stretch.schedule) {
      if (fault.kind == Fault::Kind::duplication && !fault.is_message_fault())
        fault.ratio = 1;  // chance would pick other messages in the shorter run
    }
    const std::size_t calls = best.plan->size();
    if (calls > 8 ? stretch.plan->size() > calls / 2 : stretch.schedule->size() == best.schedule->size()) continue;
    for (Scenario& form : shrinker.subject().forms_of(stretch)) stretches.push_back(std::move(form));
  }
  return stretches;
}

/// Delta debugging over groups of the items in `list`. `groups` has the places of each group's items.
template <class List>
bool leave_out_groups(Shrinker& shrinker, std::optional<List> Scenario::* list, const std::vector<std::vector<std::size_t>>& groups) {
  const auto fails_without = [&, whole = shrinker.best()](const std::vector<bool>& gone) {
    Scenario candidate = whole;
    std::vector<bool> marked((whole.*list)->size());
    for (std::size_t group = 0; group < gone.size(); ++group) {
      for (const std::size_t place : groups[group]) marked[place] = gone[group];
    }
    std::size_t place = 0;
    std::erase_if(*(candidate.*list), [&](const auto&) { return marked[place++]; });
    return shrinker.try_out(candidate);
  };
  return leave_out(groups.size(), fails_without, [&] { return shrinker.late(); });
}

/// A group for each place below `count` that is not `kept`.
std::vector<std::vector<std::size_t>> single_places(std::size_t count, const std::set<std::size_t>& kept = {}) {
  std::vector<std::vector<std::size_t>> groups;
  for (std::size_t place = 0; place < count; ++place) {
    if (!kept.contains(place)) groups.push_back({place});
  }
  return groups;
}

bool try_fault(Shrinker& shrinker, std::size_t number, const std::function<void(Fault&)>& change) {
  return shrinker.try_change([&](Scenario& scenario) {
    change((*scenario.schedule)[number]);
    std::stable_sort(scenario.schedule->begin(), scenario.schedule->end(), [](const Fault& a, const Fault& b) { return a.at < b.at; });
  });
}

/// Few messages usually matter, so the first attempts keep only those from the time of the counterexample.
bool fewer_message_faults(Shrinker& shrinker) {
  const auto message_faults = [&] {
    std::vector<std::vector<std::size_t>> groups;
    for (std::size_t place = 0; place < shrinker.best().schedule->size(); ++place) {
      if ((*shrinker.best().schedule)[place].is_message_fault()) groups.push_back({place});
    }
    return groups;
  };
  const std::vector<const Invoked*> core = planned_core(shrinker);
  const auto keep_near_core = [&](Scenario& scenario) {
    std::erase_if(*scenario.schedule, [&](const Fault& fault) {
      const auto overlaps = [&](const Invoked* one) { return fault.until >= one->began && fault.at <= std::max(one->began, one->ended); };
      return fault.is_message_fault() && std::ranges::none_of(core, overlaps);
    });
  };
  const bool changed = !core.empty() && shrinker.try_change(keep_near_core);
  return leave_out_groups(shrinker, &Scenario::schedule, message_faults()) || changed;
}

void widen_message_faults(Scenario& scenario) {
  constexpr Time kWider = 50 * kMillisecond;
  for (Fault& fault : *scenario.schedule) {
    if (!fault.is_message_fault()) continue;
    fault.at = std::max<Time>(0, fault.at - kWider);
    fault.until += kWider;
    fault.skip = 0;
  }
  std::ranges::stable_sort(*scenario.schedule, {}, &Fault::at);
}

/// A crash may have to follow a response within a millisecond, but an operation takes a different time once others are removed. So this
/// measures the operation without the crash, and moves the crash to match. `kept` has each operation's index in the best run.
bool try_with_crash_at_response(Shrinker& shrinker, const Scenario& candidate, const std::vector<std::size_t>& kept) {
  constexpr Time kNear = 2 * kMillisecond;
  for (std::size_t place = 0; place < kept.size(); ++place) {
    const Invoked before = shrinker.record().invoked[kept[place]];
    const auto crash = std::ranges::find_if(
        *candidate.schedule, [&](const Fault& fault) { return fault.takes_node_down() && std::abs(fault.at - before.ended) <= kNear; });
    if (before.call.operation == Operation::read || crash == candidate.schedule->end()) continue;
    Scenario unharmed = candidate;
    unharmed.schedule->assign(candidate.schedule->begin(), crash);
    if (shrinker.try_out(unharmed)) return true;
    const std::map<std::size_t, Time> ends = shrinker.ends_in(unharmed);
    if (!ends.contains(place)) return false;
    std::vector<Scenario> moved;
    for (const Time offset : {0, 200, -200}) moved.push_back(shifted_from(candidate, crash->at, ends.at(place) - before.ended + offset));
    return try_each(shrinker, moved);
  }
  return false;
}

}  // namespace

bool explanation_alone(Shrinker& shrinker) {
  if (shrinker.explained().empty()) return false;
  const std::optional<Time> failed_at = shrinker.finding().at;
  Scenario candidate = healed_by(shrinker.best(), failed_at ? *failed_at + kMillisecond : shrinker.record().healed_at);
  candidate.plan = calls_around(shrinker.record().invoked, shrinker.explained(), {});
  const std::vector<std::size_t> kept = shrinker.explained();
  const auto fails_with = [&](const Scenario& scenario) {
    return shrinker.try_out(scenario) || try_with_crash_at_response(shrinker, scenario, kept);
  };
  if (candidate.plan->size() < shrinker.best().plan->size() && fails_with(candidate)) return true;
  const bool is_no_larger = candidate.plan->size() <= shrinker.best().plan->size();
  return is_no_larger && std::erase_if(*candidate.schedule, std::mem_fn(&Fault::is_message_fault)) > 0 && fails_with(candidate);
}

bool listed_messages(Shrinker& shrinker) {
  const Faults& rates = shrinker.best().faults;
  if (rates.loss + rates.duplication + rates.reordering == 0) return false;
  Scenario listed = with_message_faults(shrinker.best(), shrinker.record().message_faults);
  std::erase_if(*listed.schedule, std::mem_fn(&Fault::repeats_old_datagrams));
  listed.faults.old_duplicates = rates.old_duplicates;  // they follow each restart, wherever later passes move it
  if (!shrinker.try_out(listed)) return false;
  fewer_message_faults(shrinker);
  shrinker.try_change(widen_message_faults);
  return true;
}

bool single_messages(Shrinker& shrinker) {
  const auto narrow = [&] {
    const bool has_any =
        !message_rates(shrinker.best()).empty() || std::ranges::any_of(*shrinker.best().schedule, &Fault::is_message_fault);
    if (!has_any || !shrinker.try_out(with_message_faults(shrinker.best(), shrinker.record().message_faults))) return false;
    fewer_message_faults(shrinker);
    return true;
  };
  const bool lists_whole_links = shrinker.best().faults.old_duplicates != 0;
  if (!narrow()) return false;
  if (lists_whole_links) narrow();
  return true;
}

bool without_rounds(Shrinker& shrinker) {
  const Scenario whole = with_pinned_calls(shrinker);
  std::vector candidates{without_parts_of_rounds(whole)};
  const std::vector<const Invoked*> core = planned_core(shrinker);
  const Time failed_at = shrinker.finding().at.value_or(core.empty() ? whole.duration : core.back()->began);
  for (const Node node : whole.cluster().targets()) {
    if (std::optional<Scenario> outage = with_one_outage(whole, node, failed_at)) candidates.push_back(*std::move(outage));
  }
  return try_each(shrinker, candidates);
}

bool pin_and_cut(Shrinker& shrinker) {
  const Scenario scenario = with_pinned_calls(shrinker);
  return cut_from(shrinker, scenario) || shrinker.try_out(scenario);
}

bool cut(Shrinker& shrinker) { return cut_from(shrinker, Scenario(shrinker.best())); }

bool focus(Shrinker& shrinker) {
  if (shrinker.finding().calls.empty()) return false;
  if (explanation_alone(shrinker)) return true;
  std::vector<Scenario> candidates = last_stretches(shrinker);
  constexpr Around kChoices[] = {
      {}, {.turning = true}, {.changes = 4}, {.calls = 32}, {.own_calls = true, .turning = true}, {.changes = kAll}, {.calls = kAll}};
  for (const Around& kept : kChoices) {
    Scenario candidate = healed_by(shrinker.best(), shrinker.record().healed_at);
    candidate.plan = calls_around(shrinker.record().invoked, shrinker.finding().calls, kept);
    if (candidate.plan->size() < shrinker.best().plan->size()) candidates.push_back(std::move(candidate));
  }
  std::ranges::stable_sort(candidates, [](const Scenario& a, const Scenario& b) { return a.plan->size() < b.plan->size(); });
  if (!try_each(shrinker, candidates)) return false;
  focus(shrinker);
  return true;
}

bool fewer_kinds(Shrinker& shrinker) {
  if (shrinker.try_change([](Scenario& scenario) { scenario.schedule->clear(); })) return true;
  std::map<std::string, std::size_t> counts;
  for (const Fault& fault : *shrinker.best().schedule) ++counts[family_of(fault)];
  bool changed = false;
  for (const auto& [kind, count] : counts) changed |= count > 1 && shrinker.try_out(without_faults(shrinker.best(), kind));
  return changed;
}

bool fewer_faults(Shrinker& shrinker) {
  return shrinker.try_change([](Scenario& scenario) { scenario.schedule->clear(); }) ||
         leave_out_groups(shrinker, &Scenario::schedule, single_places(shrinker.best().schedule->size()));
}

bool fewer_held_threads(Shrinker& shrinker) {
  const Scenario whole = shrinker.best();
  const std::vector<HeldThread> held = shrinker.record().held;
  const auto fails_with = [&](const auto& keeps) {
    Scenario candidate = whole;
    std::erase_if(*candidate.schedule, [&](const Fault& fault) {
      const auto place = fault.holds_thread() ? std::ranges::find(held, fault, &HeldThread::fault) : held.end();
      return fault.holds_thread() && (place == held.end() || !keeps(static_cast<std::size_t>(place - held.begin())));
    });
    return shrinker.try_out(candidate);
  };
  if (fails_with([](std::size_t) { return false; })) return true;
  std::size_t too_few = 0, enough = held.size();
  while (too_few + 1 < enough) {
    const std::size_t middle = (too_few + enough) / 2;
    (fails_with([&](std::size_t i) { return i < middle; }) ? enough : too_few) = middle;
  }
  for (std::size_t last = 1; last < 2 * enough; last *= 2) {
    if (fails_with([&](std::size_t i) { return i < enough && i + last >= enough; })) break;
  }
  return shrinker.best() != whole;
}

bool calmer(Shrinker& shrinker) {
  bool changed = shrinker.try_change([](Scenario& scenario) {
    for (const ChanceFault& kind : chance_faults()) kind.calm(scenario);
  });
  for (const ChanceFault& kind : chance_faults()) changed |= shrinker.try_change(kind.calm);
  return changed;
}

bool plainer_profile(Shrinker& shrinker) {
  bool changed = false;
  const std::vector<std::vector<std::size_t>> sizes = shrinker.subject().cluster_sizes();
  for (std::size_t group = 0; group < sizes.size(); ++group) {
    for (const std::size_t nodes : sizes[group])
      changed |= nodes < shrinker.best().cluster().groups()[group].size && shrinker.try_out(on_fewer_nodes(shrinker.best(), nodes, group));
  }
  for (const auto& choice : shrinker.best().choices.value_or(Choices()))
    changed |= shrinker.try_change([&](Scenario& scenario) { scenario.choices->erase(choice.first); });
  for (std::size_t i = 0; i < shrinker.best().schedule->size(); ++i)
    changed |= try_fault(shrinker, i, [](Fault& fault) { fault.with_clients = false; });
  return changed;
}

bool without_closing_checks(Shrinker& shrinker) {
  bool changed = false;
  for (const auto check : {&Scenario::rejoin, &Scenario::majority_serves})
    changed |= shrinker.try_change([&](Scenario& scenario) { scenario.*check = false; });
  return changed;
}

bool end_at_violation(Shrinker& shrinker) {
  const Subject::Traits& traits = shrinker.subject().traits();
  if (shrinker.finding().grade != Grade::violated || traits.in_memory || traits.validates) return false;
  return shrinker.try_change([](Scenario& scenario) {
    scenario.workload.final_reads = false;
    scenario.settle = std::min(scenario.settle, kMillisecond);
  });
}

bool without_final_reads(Shrinker& shrinker) {
  if (!shrinker.best().workload.final_reads) return false;
  const std::vector<Invoked>& invoked = shrinker.record().invoked;
  const std::vector<std::size_t>& core = shrinker.finding().calls;
  Scenario of_core = healed_by(shrinker.best(), shrinker.record().healed_at);
  of_core.workload.final_reads = false;
  Scenario up_to_core = of_core;
  for (std::size_t i = 0; !core.empty() && i <= core.back(); ++i) {
    if (invoked[i].place) continue;
    up_to_core.plan->push_back(pinned(invoked[i]));
    if (std::ranges::binary_search(core, i)) of_core.plan->push_back(pinned(invoked[i]));
  }
  return try_each(shrinker, {of_core, up_to_core});
}

bool less_idle_time(Shrinker& shrinker) {
  if (shrinker.best().plan->size() > 100) return false;
  const Time length = moments_of(shrinker.best()).back();
  return std::ranges::any_of(kGaps, [&](Time gap) {
    const Scenario candidate = with_shorter_gaps(shrinker.best(), gap, 0, length);
    return moments_of(candidate).back() <= length / 4 * 3 && shrinker.try_out(candidate);
  });
}

bool fewer_other_calls(Shrinker& shrinker) {
  std::map<std::size_t, std::vector<std::size_t>> by_session;
  for (std::size_t place = 0; place < shrinker.best().plan->size(); ++place)
    by_session[(*shrinker.best().plan)[place].session].push_back(place);
  for (const Invoked* one : planned_core(shrinker)) by_session.erase(one->call.session);
  std::vector<std::vector<std::size_t>> sessions;
  for (auto& [session, places] : by_session) sessions.push_back(std::move(places));
  const bool changed = leave_out_groups(shrinker, &Scenario::plan, sessions);

  std::set<std::size_t> core;
  for (const Invoked* one : planned_core(shrinker)) core.insert(*one->place);
  return leave_out_groups(shrinker, &Scenario::plan, single_places(shrinker.best().plan->size(), core)) || changed;
}

bool fewer_calls(Shrinker& shrinker) { return leave_out_groups(shrinker, &Scenario::plan, single_places(shrinker.best().plan->size())); }

bool fewer_steps(Shrinker& shrinker) {
  bool changed = false;
  for (std::size_t i = 0; i < shrinker.best().plan->size(); ++i) {
    const auto steps = [&] { return (*shrinker.best().plan)[i].steps(); };
    for (std::size_t step = steps() == nullptr ? 0 : steps()->size(); step-- > 0 && steps()->size() > 1 && !shrinker.late();) {
      Value::Array others = *steps();
      others.erase(others.begin() + static_cast<std::ptrdiff_t>(step));
      changed |=
          shrinker.try_change([&](Scenario& scenario) { (*scenario.plan)[i].request = Value::object({{"op", "txn"}, {"txn", others}}); });
    }
  }
  return changed;
}

bool fewer_sessions_and_keys(Shrinker& shrinker) {
  if (shrinker.best().plan->empty()) return false;
  bool changed = shrinker.try_out(without_idle_sessions(shrinker.best()));
  for (const std::size_t keys_max : {kAll, std::size_t{1}}) changed |= shrinker.try_out(with_fewer_keys(shrinker.best(), keys_max));
  return changed;
}

bool shorter_gaps(Shrinker& shrinker) {
  bool changed = false;
  for (std::size_t i = moments_of(shrinker.best()).size() - 1; i-- > 0 && !shrinker.late();) {
    const std::vector<Time> moments = moments_of(shrinker.best());
    changed |= std::ranges::any_of(kGaps, [&](Time gap) {
      return 2 * gap <= moments[i + 1] - moments[i] && shrinker.try_out(with_shorter_gaps(shrinker.best(), gap, moments[i], moments[i]));
    });
  }
  return changed;
}

bool fewer_nodes(Shrinker& shrinker) {
  bool changed = false;
  for (std::size_t i = 0; i < shrinker.best().schedule->size(); ++i) {
    const auto now = [&]() -> const Fault& { return (*shrinker.best().schedule)[i]; };
    for (std::size_t node = 0; node < shrinker.best().nodes; ++node) {
      const Fault::Links alone = links_of_node(node_at(node), shrinker.best().nodes);
      if (alone.size() < now().blocked.size()) changed |= try_fault(shrinker, i, [&](Fault& fault) { fault.blocked = alone; });
      if (now().nodes.size() > 1) changed |= try_fault(shrinker, i, [&](Fault& fault) { std::erase(fault.nodes, node_at(node)); });
      if (now().lost_to.contains(node_at(node)))
        changed |= try_fault(shrinker, i, [&](Fault& fault) { fault.lost_to.erase(node_at(node)); });
    }
  }
  return changed;
}

bool shorter_faults(Shrinker& shrinker) {
  bool changed = false;
  for (std::size_t i = 0; i < shrinker.best().schedule->size(); ++i) {
    if ((*shrinker.best().schedule)[i].is_message_fault()) continue;  // see single_messages()
    const auto length = [&] { return (*shrinker.best().schedule)[i].until - (*shrinker.best().schedule)[i].at; };
    for (const auto end : {&Fault::until, &Fault::at}) {
      const auto halve = [&](Fault& fault) { fault.*end = (fault.at + fault.until) / 2 / kMillisecond * kMillisecond; };
      while (length() >= shrinker.subject().traits().shortest_fault && try_fault(shrinker, i, halve)) changed = true;
    }
  }
  return changed;
}

}  // namespace clio::run::passes
