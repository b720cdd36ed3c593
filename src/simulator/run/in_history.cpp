#include "src/simulator/run/in_history.hpp"

#include <algorithm>

#include "checker/history/parts.hpp"

namespace clio::run {

Annotation annotation_of(const Fault& fault, const Roles& roles) {
  Annotation annotation{
      .begin = fault.at, .end = fault.is_instant() ? fault.at : std::max(fault.at, fault.until), .text = label_of(fault, roles)};
  if (fault.kind != Fault::Kind::partition && fault.kind != Fault::Kind::round && fault.kind != Fault::Kind::finalize)
    annotation.node = Value(node_name(fault.node(), roles));
  return annotation;
}

History with_faults(History history, std::span<const Fault> faults, const Roles& roles) {
  if (faults.empty() || !history.timed()) return history;
  Header header = history.header();
  for (const Fault& fault : faults) header.annotations.push_back(annotation_of(fault, roles));
  return copy_with_header(history, all_operations(history), std::move(header));
}

Kind kind_of(Operation operation) {
  switch (operation) {
    case Operation::read: return Kind::read;
    case Operation::write: return Kind::write;
    case Operation::cas: return Kind::cas;
  }
  return Kind::read;
}

}  // namespace clio::run
