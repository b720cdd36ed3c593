#pragma once

#include <string>
#include <vector>

#include "src/simulator/api/response.hpp"

namespace clio::api {

/// A member of a response's JSON at any depth, an HTTP header or a cookie.
struct Field {
  std::string name;
  nlohmann::ordered_json value;  ///< a string for a header or a cookie
  std::string text;              ///< the name and the value, as they would appear in Response::text
};

/// Returns the members of the JSON with the outermost first, then the headers, then the cookies.
[[nodiscard]] std::vector<Field> fields_of(const Response& response);

/// Moves the first field named Api::token into Response::token, and removes the fields of Api::varies from the text. A varying field stays
/// if it mentions an error. In the response to an update, it also stays if it is null, false, empty or zero.
[[nodiscard]] Response with_fields_set_aside(Response response, const Api& api, Kind kind);

}  // namespace clio::api
