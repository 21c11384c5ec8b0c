// Reads one JSON string per line, and prints whether the YAML parsers of Compose and Kubernetes accept that text.
package main

import (
	"bufio"
	"encoding/json"
	"io"
	"os"
	"regexp"
	"strings"

	v2 "go.yaml.in/yaml/v2"
	compose "go.yaml.in/yaml/v4"
	kubernetes "sigs.k8s.io/yaml"
)

var separator = regexp.MustCompile(`(?m)^---[ \t]*\r?$`)

func decodesToEnd(decoder interface{ Decode(any) error }) bool {
	for {
		var value any
		if err := decoder.Decode(&value); err != nil {
			return err == io.EOF
		}
	}
}

func acceptedByKubernetes(text string) bool {
	for _, document := range separator.Split(text, -1) {
		if _, err := kubernetes.YAMLToJSON([]byte(document)); err != nil {
			return false
		}
		// kubectl silently drops the text after a top-level value that ends early. That counts as an error here.
		if !decodesToEnd(v2.NewDecoder(strings.NewReader(document))) {
			return false
		}
	}
	return true
}

func main() {
	input, output := json.NewDecoder(bufio.NewReader(os.Stdin)), json.NewEncoder(os.Stdout)
	for text := ""; input.Decode(&text) == nil; {
		output.Encode(map[string]bool{"compose": decodesToEnd(compose.NewDecoder(strings.NewReader(text))), "kubernetes": acceptedByKubernetes(text)})
	}
}
