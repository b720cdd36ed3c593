// Some models ask more of an execution than in 0.5.0, which can break a certificate of "satisfied". The version order asks less than in
// 0.7.0, which can break one of "violated". The old rules just tell such a certificate from a damaged one. What is accepted has passed the
// verifier under today's rules.
// Tested by tests/analysis/certificate/migration_test.cpp.
#include "src/analysis/certificate/migration.hpp"

#include <chrono>
#include <string>
#include <vector>

#include "checker/check.hpp"
#include "src/analysis/certificate/certificate.hpp"

namespace clio::certificate {
namespace {

/// Precondition: the verifier has read this line of the head.
std::string field_of(std::string_view certificate, const std::string& name) {
  const std::string_view rest = certificate.substr(certificate.find("\n" + name + " ") + name.size() + 2);
  return std::string(rest.substr(0, rest.find_first_of("\r\n")));
}

/// `history` has the version order if the certificate uses it.
bool was_valid(const History& history, std::string_view certificate) {
  if (history.header().version_order) {
    std::vector<std::uint8_t> flags(history.columns().flags.all().begin(), history.columns().flags.all().end());
    for (std::uint8_t& bits : flags) bits &= ~HistoryColumns::kAmbiguousVersion;
    const History trusted = changed_view(history, {.flags = std::move(flags)}, history.header().clock_uncertainty);
    return verify::verify(trusted, certificate).outcome == verify::Ruling::accepted;
  }
  return certificate.find(kCurrentRules) == std::string_view::npos &&
         verify::verify(history, certificate, verify::kStepsMax, {}, verify::Rules::first).outcome == verify::Ruling::accepted &&
         field_of(certificate, "verdict") == "satisfied";
}

}  // namespace

verify::Answer migrated(const History& history, std::string_view certificate, verify::Answer refusal) {
  const bool by_versions = certificate.find("\nversion-order\n") != std::string_view::npos;
  History asked = with_version_order(changed_view(history, {}, history.header().clock_uncertainty), by_versions);
  if (!was_valid(asked, certificate)) return refusal;
  const Model& model = *model_named(field_of(certificate, "model"));
  if (model == kBoundedStaleness) asked = with_staleness(std::move(asked), std::stoll(field_of(certificate, "staleness")));
  const Limits limits{.search_time = std::chrono::seconds(60), .explain_briefly = true};
  const Verdict verdict = check(asked, model, {.limits = limits, .witness = true});
  const std::string old = "certificate was written under older rules, and breaks a newer rule (" + refusal.message + ")";
  if (verdict.answer != Answer::unknown && name_of(verdict.answer) != field_of(certificate, "verdict")) {
    refusal.message =
        "the " + old + ". Under the current rules, " + std::string(model.id) + " is " + std::string(name_of(verdict.answer)) + ".";
    if (verdict.counterexample) refusal.message += " " + verdict.counterexample->explanation;
    return refusal;
  }
  Budget budget(limits);
  const Result<std::string, std::string> fresh =
      verdict.answer != Answer::unknown ? make(asked, verdict, budget) : Unexpected(verdict.reason);
  if (!fresh) {
    refusal.message = "the " + old + ", and Clio could not derive a new certificate: " + fresh.error();
    return refusal;
  }
  verify::Answer answer = verify::verify(history, *fresh);
  if (answer.outcome == verify::Ruling::accepted) {
    answer.message += "\nmigrated: the " + old +
                      ".\nClio derived a new certificate, and the verifier accepted it. To store it, add --certificate to 'clio check'.";
  }
  return answer;
}

}  // namespace clio::certificate
