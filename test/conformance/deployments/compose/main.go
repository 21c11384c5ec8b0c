// Loads the Compose project in each folder as Docker Compose does, without the caller's environment, and prints a line
// of JSON for each: the effective services and the output of `docker compose config`, or the error.
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"strings"

	"github.com/compose-spec/compose-go/v2/cli"
	"github.com/compose-spec/compose-go/v2/types"
)

type result struct {
	Services types.Services `json:"services,omitempty"`
	Output   string         `json:"output,omitempty"`
	Refused  string         `json:"refused,omitempty"`
}

// Foretell counts the services of every profile, unless COMPOSE_PROFILES selects some.
func withProfiles(options *cli.ProjectOptions) error {
	if _, isSet := options.Environment["COMPOSE_PROFILES"]; isSet {
		return cli.WithDefaultProfiles()(options)
	}
	return cli.WithDefaultProfiles("*")(options)
}

func load(folder string) result {
	if err := os.Chdir(folder); err != nil {
		return result{Refused: err.Error()}
	}
	options, err := cli.NewProjectOptions(nil, cli.WithName("asked"), cli.WithEnv([]string{"PWD=" + folder}),
		cli.WithEnvFiles(), cli.WithDotEnv, cli.WithConfigFileEnv, cli.WithDefaultConfigPath, withProfiles)
	if err != nil {
		return result{Refused: err.Error()}
	}
	project, err := options.LoadProject(context.Background())
	if err != nil {
		return result{Refused: err.Error()}
	}
	if project, err = project.WithServicesEnvironmentResolved(true); err != nil {
		return result{Refused: err.Error()}
	}
	output, err := project.MarshalYAML()
	if err != nil {
		return result{Refused: err.Error()}
	}
	return result{Services: project.Services, Output: strings.ReplaceAll(string(output), "$", "$$")}
}

func main() {
	for _, folder := range os.Args[1:] {
		text, err := json.Marshal(load(folder))
		if err != nil {
			text, _ = json.Marshal(result{Refused: err.Error()})
		}
		fmt.Println(string(text))
	}
}
