package clio

import (
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"reflect"
	"strconv"
	"strings"
	"unicode/utf8"
)

// depthMax is how deep a history's values nest, inside the map of an operation's members.
const depthMax = 17

// plain copies a value into the types of JSON. It refuses what JSON would change: different values must stay different.
func plain(value any) (any, error) { return plainAt(reflect.ValueOf(value), 0) }

// members are the members of a JSON object, each with a comma before it. They keep the first error.
type members struct {
	text []byte
	err  error
}

func (m *members) add(name string, value any) {
	m.text = append(appendString(append(m.text, ','), name), ':')
	switch value := value.(type) {
	case nil:
		m.text = append(m.text, "null"...)
	case int:
		m.text = strconv.AppendInt(m.text, int64(value), 10)
	case string:
		m.text = appendString(m.text, value)
	default:
		copied, err := plainAt(reflect.ValueOf(value), 1)
		if m.text = append(m.text, quoted(copied)...); m.err == nil {
			m.err = err
		}
	}
}

func appendString(to []byte, text string) []byte {
	for _, letter := range []byte(text) {
		if letter < ' ' || letter > '~' || letter == '"' || letter == '\\' {
			return append(to, quoted(unicodeOf(text))...)
		}
	}
	return append(append(append(to, '"'), text...), '"')
}

func plainAt(value reflect.Value, depth int) (any, error) {
	for hops := 0; value.Kind() == reflect.Pointer || value.Kind() == reflect.Interface; hops++ {
		if value = value.Elem(); hops > depthMax {
			return nil, errors.New("found a cycle of pointers")
		}
	}
	switch kind := value.Kind(); {
	case !value.IsValid():
		return nil, nil
	case depth > depthMax:
		return nil, errors.New("found a value more than 16 levels deep")
	case kind == reflect.Bool:
		return value.Bool(), nil
	case value.CanInt():
		return value.Int(), nil
	case value.CanUint():
		return value.Uint(), nil
	case value.CanFloat() && math.Abs(value.Float()) < 1<<53:
		return value.Float(), nil
	case value.CanFloat() && math.Abs(value.Float()) <= math.MaxFloat64: // encoding/json would write an integer with other digits
		return json.Number(strconv.FormatFloat(value.Float(), 'e', -1, 64)), nil
	case kind == reflect.String:
		return unicodeOf(value.String()), nil
	case kind == reflect.Slice && value.Type().Elem().Kind() == reflect.Uint8:
		if value.IsNil() {
			return nil, nil
		}
		return unicodeOf(string(value.Bytes())), nil
	case kind == reflect.Slice || kind == reflect.Array:
		elements := make([]any, value.Len())
		for i := range elements {
			var err error
			if elements[i], err = plainAt(value.Index(i), depth+1); err != nil {
				return nil, err
			}
		}
		return elements, nil
	case kind == reflect.Map:
		return plainMembers(value, depth)
	}
	return nil, fmt.Errorf("found the %s %v; expected nil, a boolean, a finite number, a string or a slice (other types need a Go model)", value.Type(), value)
}

func plainMembers(value reflect.Value, depth int) (any, error) {
	members := make(map[string]any, value.Len())
	for entries := value.MapRange(); entries.Next(); {
		key, err := plainAt(entries.Key(), depth+1)
		if err != nil {
			return nil, err
		}
		name := fmt.Sprint(key)
		if _, taken := members[name]; taken {
			return nil, fmt.Errorf("found two map keys that are both formatted as %q", name)
		}
		if members[name], err = plainAt(entries.Value(), depth+1); err != nil {
			return nil, err
		}
	}
	return members, nil
}

// escapes is how the characters begin that stand for bytes.
const escapes = "\xf4\x8f"

// unicodeOf keeps binary strings apart, which encoding/json would fill with U+FFFD. Each byte that is no UTF-8 becomes one of the
// last private characters, and so does each byte of such a character itself.
func unicodeOf(text string) string {
	const private = 0x10FE00
	if utf8.ValidString(text) && !strings.Contains(text, escapes) {
		return text
	}
	var result strings.Builder
	for i := 0; i < len(text); {
		letter, size := utf8.DecodeRuneInString(text[i:])
		if letter == utf8.RuneError && size == 1 || letter >= private {
			letter, size = private+rune(text[i]), 1
		}
		result.WriteRune(letter)
		i += size
	}
	return result.String()
}
