// Runs etcd's own server, or puts load on such servers: one program, so that it is built once.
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
