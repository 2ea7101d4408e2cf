// A server with an in-memory disk, whose state is the list of all commands.
import type {
  RaftCommunication,
  RaftConfiguration,
  RaftPersistency,
  RaftStateMachine,
} from '@coaty/consensus.raft';
import type { Network } from './network.js';
import { TracedController } from './traced-controller.js';

export interface Cluster {
  readonly network: Network;
  readonly configuration: RaftConfiguration;
  readonly writeLine: (line: string) => void;
  readonly beforeWrite?: (id: string, key: string) => Promise<void>;
}

class CommandList implements RaftStateMachine {
  private commands: number[] = [];

  processInput(command: number): void {
    this.commands.push(command);
  }

  getState(): number[] {
    return this.commands;
  }

  setState(commands: number[]): void {
    this.commands = commands;
  }
}

export class Server extends TracedController {
  private readonly disk = new Map<string, string>();
  private isConnected = false;

  constructor(
    readonly id: string,
    private readonly cluster: Cluster,
    readonly stateMachine = new CommandList(),
  ) {
    const options = {
      id,
      stateMachine,
      shouldCreateCluster: id === 's1',
      configuration: cluster.configuration,
    };
    // Only the default storage and transport use the Coaty container.
    const container = {} as never;
    super(container, options, id);
  }

  async start(): Promise<void> {
    this.stateMachine.setState([]);
    await this.connect();
    this.isConnected = true;
  }

  /** Returns false if the server is still connecting, because the library cannot stop it then. */
  async restart(): Promise<boolean> {
    if (!this.isConnected) return false;
    this.isConnected = false;
    await this.stop();
    await this.start();
    return true;
  }

  protected writeLine(line: string): void {
    this.cluster.writeLine(line);
  }

  protected override getRaftCommunicationImplementation(): RaftCommunication {
    return this.cluster.network.endpoint(this.id);
  }

  protected override getRaftPersistencyImplementation(): RaftPersistency {
    return {
      persistData: async (data: unknown, key: string) => {
        const json = JSON.stringify(data);
        if (this.cluster.beforeWrite !== undefined) await this.cluster.beforeWrite(this.id, key);
        this.disk.set(key, json);
      },
      getPersistedData: async (key: string): Promise<unknown> => JSON.parse(this.disk.get(key) ?? 'null'),
      close: () => Promise.resolve(),
    };
  }
}
