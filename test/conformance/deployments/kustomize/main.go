// Builds the kustomization in each folder as `kustomize build` does, and prints a line of JSON for each: the manifests,
// or the error.
package main

import (
	"encoding/json"
	"fmt"
	"os"

	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/kyaml/filesys"
)

type result struct {
	Output  string `json:"output,omitempty"`
	Refused string `json:"refused,omitempty"`
}

func build(folder string) result {
	resources, err := krusty.MakeKustomizer(krusty.MakeDefaultOptions()).Run(filesys.MakeFsOnDisk(), folder)
	if err != nil {
		return result{Refused: err.Error()}
	}
	output, err := resources.AsYaml()
	if err != nil {
		return result{Refused: err.Error()}
	}
	return result{Output: string(output)}
}

func main() {
	for _, folder := range os.Args[1:] {
		text, _ := json.Marshal(build(folder))
		fmt.Println(string(text))
	}
}
