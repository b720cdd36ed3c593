#pragma once

#include <expected>
#include <memory>
#include <utility>

#include "checker/support/assert.hpp"

namespace clio {

template <class E>
using Unexpected = std::unexpected<E>;

/// A std::expected whose accessors fail an assertion if it holds the other alternative. The standard library checks this only together with
/// every access to a container, which would slow the engines down.
template <class T, class E>
struct [[nodiscard]] Result : std::expected<T, E> {
  using std::expected<T, E>::expected;

  template <class Self>
  [[nodiscard]] decltype(auto) value(this Self&& self) {
    CLIO_ASSERT(self.has_value());
    return std::forward<Self>(self).std::template expected<T, E>::operator*();
  }
  template <class Self>
  [[nodiscard]] decltype(auto) error(this Self&& self) {
    CLIO_ASSERT(!self.has_value());
    return std::forward<Self>(self).std::template expected<T, E>::error();
  }
  template <class Self>
  decltype(auto) operator*(this Self&& self) {
    return std::forward<Self>(self).value();
  }
  auto operator->(this auto&& self) { return std::addressof(self.value()); }
};

}  // namespace clio
