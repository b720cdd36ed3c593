#pragma once

#include <span>

#include "adapters/formats/recording/recorder.hpp"
#include "checker/history/history.hpp"
#include "src/store/run/run.hpp"

namespace clio {

/// What a history calls an operation of the store.
[[nodiscard]] Kind kind_of(store::Operation operation);
/// The history that the clients of a simulated run recorded: processes are sessions 0, 1, ..., keys "k0", "k1", ..., nodes "n0", "n1", ...,
/// times virtual microseconds. `header` is its header; ids are the positions in `run.operations`. The run's faults are its annotations.
[[nodiscard]] History history_of(const store::RunResult& run, const store::RunConfig& config, const Header& header);
/// The same history with an annotation for each fault.
[[nodiscard]] History with_faults(History history, std::span<const store::Fault> faults);
/// A header that names the run and says how it is had again.
[[nodiscard]] Header header_of(const store::RunConfig& config);


/// The same of one operation, as it happens: its invocation, and what became of it.
[[nodiscard]] Recorder::Operation record_invocation(Recorder& recorder, const store::Recorded& recorded);
void record_completion(Recorder& recorder, Recorder::Operation& operation, const store::Recorded& recorded);

/// The faults of the schedule that began, each until it healed.
[[nodiscard]] std::vector<store::Fault> faults_begun(const store::RunResult& run, const store::RunConfig& config);
/// For people: "crash of n0 from 191 ms to 422 ms". Traces keep store::text_of().
[[nodiscard]] std::string fault_in_words(const store::Fault& fault);

}  // namespace clio
