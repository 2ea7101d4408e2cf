import { MessageType } from '@coaty/consensus.raft/ported/raftpb/raft.pb.js';
import { Runtime } from '@coaty/core';
import { Network } from '../dist/network.js';
import { Server } from '../dist/server.js';
import { header } from '../dist/traced-controller.js';

export const { constants } = JSON.parse(header('s1'));

// The uuid package keeps random bytes between schedules, so a rerun would log other request ids.
Runtime.newUuid = () => crypto.randomUUID();

/** Three servers form a cluster. Then each proposes a command, while disks stall and messages are delayed or lost. */
export async function scenario({ spawn, pause, choose, log }) {
  let isFormed = false;
  const writes = new Map();

  async function beforeWrite(id, key) {
    if (!isFormed) return;
    writes.set(id, pause(`${id} saves ${key}`));
    await writes.get(id);
    writes.delete(id);
  }

  async function transmit(from, to, { message }) {
    if (!isFormed) return true;
    if (choose(['deliver', 'lose']) === 'lose') return false;
    // The wrapper logs only the last vote of a step, so a server receives nothing while it writes.
    do {
      await writes.get(to);
      await pause(`${from} to ${to}: ${MessageType[message.type]} of term ${message.term}`);
    } while (writes.has(to));
    return true;
  }

  function writeLine(line) {
    const { action, params } = JSON.parse(line);
    log(action, params);
  }

  const network = new ScheduledNetwork(transmit);
  const cluster = { network, beforeWrite, writeLine, configuration: { electionTick: 3 } };
  const servers = ['s1', 's2', 's3'].map((id) => new Server(id, cluster));
  for (const server of servers) await server.start();
  isFormed = true;
  for (const [command, server] of servers.entries())
    spawn(`client of ${server.id}`, () => server.propose(command));
}

class ScheduledNetwork extends Network {
  /** @param transmit resolves to whether the message arrives */
  constructor(transmit) {
    super();
    this.transmit = transmit;
  }

  endpoint(id) {
    const sendRaftMessage = async (message, to) => {
      const json = JSON.stringify(message);
      if (await this.transmit(id, to, message)) this.messages.next({ to, json });
    };
    return { ...super.endpoint(id), sendRaftMessage };
  }
}
