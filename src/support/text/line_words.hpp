#pragma once

#include <cstddef>
#include <string_view>

namespace clio {

/// Iterates over the words of a log line or a message. A decimal number, a date and a time of day are one word each. Borrows the text.
class LineWords {
 public:
  explicit LineWords(std::string_view text) : text_(text) {}

  /// Advances to the next word. Returns false at the end of the text.
  bool next() {
    last_end_ = begin_ = end_;
    while (begin_ < text_.size() && !is_in_word(text_[begin_])) ++begin_;
    digits_ = 0;
    for (end_ = begin_; end_ < text_.size() && (is_in_word(text_[end_]) || joins_digits(end_)); ++end_)
      digits_ += is_digit(text_[end_]) ? 1 : 0;
    return begin_ < end_;
  }

  [[nodiscard]] std::size_t begin() const { return begin_; }
  [[nodiscard]] std::string_view word() const { return text_.substr(begin_, end_ - begin_); }
  /// The text between the previous word and this one.
  [[nodiscard]] std::string_view gap() const { return text_.substr(last_end_, begin_ - last_end_); }
  [[nodiscard]] std::string_view rest() const { return text_.substr(end_); }
  [[nodiscard]] bool has_digit() const { return digits_ > 0; }
  [[nodiscard]] bool is_integer() const { return digits_ == end_ - begin_; }

 private:
  static bool is_digit(char c) { return c >= '0' && c <= '9'; }
  static bool is_in_word(char c) { return is_digit(c) || ((c | 0x20) >= 'a' && (c | 0x20) <= 'z') || c == '_'; }
  [[nodiscard]] bool joins_digits(std::size_t at) const {
    const bool is_sign = text_[at] == '.' || text_[at] == ':' || text_[at] == '-' || text_[at] == '/';
    return is_sign && is_digit(text_[begin_]) && at + 1 < text_.size() && is_digit(text_[at + 1]);
  }

  std::string_view text_;
  std::size_t last_end_ = 0, begin_ = 0, end_ = 0, digits_ = 0;
};

}  // namespace clio
