// A network that delays, reorders, loses and duplicates messages, with a disk for each node. It knows nothing of Paxos.

/**
 * @param describe returns a message's label in the report
 * @param onSend sees every message of a live node, even one that is then lost
 */
export function createNetwork({ pause, choose }, { describe = JSON.stringify, onSend } = {}) {
  const running = new Map();
  const disks = new Map();

  async function deliver(from, to, message) {
    const bytes = JSON.stringify(message);
    await pause(`${from} to ${to}: ${describe(message)}`);
    running.get(to)?.node.receive(JSON.parse(bytes), from);
  }

  function createIo(name, isAlive) {
    let writes = Promise.resolve();
    async function write(bytes) {
      if (isAlive()) await pause(`${name} saves`);
      // A crash loses the write, and the code that awaits it never continues.
      if (!isAlive()) await new Promise(() => {});
      disks.set(name, bytes);
    }
    return {
      load: () => (disks.has(name) ? JSON.parse(disks.get(name)) : undefined),
      save(state) {
        const bytes = JSON.stringify(state);
        writes = writes.then(() => write(bytes));
        return writes;
      },
      send(to, message) {
        // The timers of a dead node still fire.
        if (!isAlive()) return;
        onSend?.(name, to, message);
        const fate = choose(['deliver', 'lose', 'duplicate']);
        if (fate !== 'lose') void deliver(name, to, message);
        if (fate === 'duplicate') void deliver(name, to, message);
      },
    };
  }

  /**
   * Starts a node, which needs a method receive(message, from). If one of that name is running, it crashes first, and only
   * its disk survives. Race any call of the node with `crashed`, because it may never return.
   */
  function start(name, createNode) {
    running.get(name)?.crash();
    const instance = {};
    const crashed = new Promise((resolve) => {
      instance.crash = resolve;
    });
    running.set(name, instance);
    instance.node = createNode(createIo(name, () => running.get(name) === instance));
    return { node: instance.node, crashed };
  }

  return { start };
}
