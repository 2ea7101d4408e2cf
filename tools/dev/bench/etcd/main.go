// Runs either etcd's server or a load generator for it. They are one program so that only one build is needed.
package main

import (
	"os"

	"go.etcd.io/etcd/server/v3/etcdmain"
)

func main() {
	if len(os.Args) > 1 && os.Args[1] == "load" {
		load(os.Args[2:])
		return
	}
	etcdmain.Main(os.Args)
}
