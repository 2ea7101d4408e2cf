// An in-memory network. Like a broker's connections, its links deliver in order and at most once.
import type { RaftCommunication } from '@coaty/consensus.raft';
import { Observable, Subject } from 'rxjs';
import { filter, map } from 'rxjs/operators';

const latencyMs = 5;

export class Network {
  /** The server whose messages are lost. */
  isolated: string | undefined;
  snapshotsSent = 0;
  private readonly stalledUntil = new Map<string, number>();
  protected readonly messages = new Subject<{ readonly to: string; readonly json: string }>();
  private readonly joins = new Subject<[unknown, () => void]>();

  /** Holds back the messages that a server sends. */
  stall(id: string, ms: number): void {
    this.stalledUntil.set(id, Date.now() + this.stallMs(id) + ms);
  }

  endpoint(id: string): RaftCommunication {
    return {
      sendRaftMessage: (message: object, to: string) => {
        if (this.isolated === id || this.isolated === to) return;
        // Only a snapshot names its sender, who expects a receipt.
        if ('senderId' in message) this.snapshotsSent++;
        const json = JSON.stringify(message);
        setTimeout(() => this.messages.next({ to, json }), this.stallMs(id) + latencyMs);
      },
      startReceivingRaftMessages: () =>
        this.messages.pipe(
          filter(({ to }) => to === id),
          map(({ json }): unknown => JSON.parse(json)),
        ),
      broadcastJoinRequest: (request: unknown) =>
        new Observable<void>((accepted) => this.joins.next([request, () => accepted.next()])),
      startAcceptingJoinRequests: () => this.joins,
    };
  }

  private stallMs(id: string): number {
    return Math.max(0, (this.stalledUntil.get(id) ?? 0) - Date.now());
  }
}
