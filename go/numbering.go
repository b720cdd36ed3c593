package clio

import (
	"hash/maphash"
	"math"
	"reflect"
	"time"
)

// A numbering gives equal values the same number, from 0.
//
// Only `equal` decides that two values are the same. If `hash` keeps equal values apart, that costs time and changes no verdict.
type numbering struct {
	hash   func(any) uint64
	equal  func(a, b any) bool
	values []numbered
	latest map[uint64]int // by hash
}

type numbered struct {
	value   any
	hash    uint64
	earlier int // the previous value with this hash, or -1
}

func (n *numbering) numberOf(value any) int {
	hash := n.hash(value)
	latest, found := n.latest[hash]
	if !found {
		latest = -1
	}
	for number := latest; number >= 0; number = n.values[number].earlier {
		if n.equal(n.values[number].value, value) {
			return number
		}
	}
	if n.latest == nil {
		n.latest = map[uint64]int{}
	}
	n.latest[hash] = len(n.values)
	n.values = append(n.values, numbered{value, hash, latest})
	return len(n.values) - 1
}

// A hasher hashes the contents of any value. Of a pointer it takes the address, what it points to, or both.
type hasher struct {
	addresses, targets bool
}

var (
	seed         = maphash.MakeSeed()
	locationType = reflect.TypeOf(time.Local) // it has caches that change by themselves
)

// walk is one run of a hasher.
type walk struct {
	hasher
	seen    map[reference]uint64 // 0 while its contents are being hashed
	cyclic  bool
	shallow bool // it ends after a few references
}

type reference struct {
	address uintptr
	length  int
	of      reflect.Type
}

func (h hasher) of(value any) uint64 {
	if text, ok := value.(string); ok {
		return hashOfText(text)
	}
	w := walk{hasher: h}
	if hash := w.hash(reflect.ValueOf(value), 0); !w.cyclic {
		return hash
	}
	w = walk{hasher: h, shallow: true} // the hash of a whole cycle would depend on the order of maps
	return w.hash(reflect.ValueOf(value), 0)
}

func mixed(a, b uint64) uint64 {
	a = (a ^ b) * 0x9e3779b97f4a7c15
	return (a ^ a>>29) + 1
}

func hashOfText(text string) uint64 {
	var hash maphash.Hash
	hash.SetSeed(seed)
	hash.WriteString(text)
	return hash.Sum64()
}

func (w *walk) hash(value reflect.Value, depth int) uint64 {
	switch kind := value.Kind(); {
	case kind == reflect.String:
		return hashOfText(value.String())
	case value.CanInt():
		return mixed(1, uint64(value.Int()))
	case value.CanUint():
		return mixed(2, value.Uint())
	case value.CanFloat():
		return mixed(3, math.Float64bits(value.Float()))
	case kind == reflect.Bool && value.Bool():
		return 4
	case kind == reflect.Interface:
		return w.hash(value.Elem(), depth)
	case kind == reflect.Struct || kind == reflect.Array:
		return w.contents(value, depth)
	case kind != reflect.Pointer && kind != reflect.Map && kind != reflect.Slice || value.IsNil():
		return 5
	case kind == reflect.Pointer && value.Type() == locationType:
		return 6
	case kind == reflect.Pointer && !w.targets:
		return mixed(7, uint64(value.Pointer()))
	case depth < 4: // most values end before this depth, and need no table
		return w.contents(value, depth+1)
	case w.shallow:
		return 9
	}
	at := reference{address: value.Pointer(), of: value.Type()}
	if value.Kind() == reflect.Slice {
		at.length = value.Len()
	}
	hash, seen := w.seen[at]
	if w.cyclic = w.cyclic || seen && hash == 0; !seen {
		if w.seen == nil {
			w.seen = map[reference]uint64{}
		}
		w.seen[at] = 0
		hash = w.contents(value, depth+1) | 1
		w.seen[at] = hash
	}
	return hash
}

func (w *walk) contents(value reflect.Value, depth int) uint64 {
	hash := uint64(value.Kind())
	switch value.Kind() {
	case reflect.Pointer:
		if hash = mixed(hash, w.hash(value.Elem(), depth)); w.addresses {
			hash = mixed(hash, uint64(value.Pointer()))
		}
	case reflect.Struct:
		for i := 0; i < value.NumField(); i++ {
			hash = mixed(hash, w.hash(value.Field(i), depth))
		}
	case reflect.Map:
		for entries := value.MapRange(); entries.Next(); {
			hash += mixed(mixed(8, w.hash(entries.Key(), depth)), w.hash(entries.Value(), depth))
		}
	default:
		for i := 0; i < value.Len(); i++ {
			hash = mixed(hash, w.hash(value.Index(i), depth))
		}
	}
	return hash
}
