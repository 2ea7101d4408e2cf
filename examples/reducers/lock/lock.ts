interface Request {
  readonly client: string;
  readonly mode: 'read' | 'write';
}

/** A fair readers-writer lock. Each client has at most one request. */
export class ReadWriteLock {
  private readonly owners = new Set<string>();
  private readonly queue: Request[] = [];
  private isExclusive = false;

  get holders(): Request[] {
    return [...this.owners].map((client) => ({ client, mode: this.isExclusive ? 'write' : 'read' }));
  }

  get waiting(): readonly Request[] {
    return this.queue;
  }

  read(client: string): void {
    this.enqueue({ client, mode: 'read' });
  }

  write(client: string): void {
    this.enqueue({ client, mode: 'write' });
  }

  release(client: string): void {
    if (this.owners.delete(client)) this.grant();
  }

  cancel(client: string): void {
    const position = this.queue.findIndex((request) => request.client === client);
    if (position === -1) return;
    this.queue.splice(position, 1);
    this.grant();
  }

  downgrade(client: string): void {
    if (!this.isExclusive || !this.owners.has(client)) return;
    this.isExclusive = false;
    this.grant();
  }

  private enqueue(request: Request): void {
    if (this.owners.has(request.client) || this.queue.some(({ client }) => client === request.client)) return;
    this.queue.push(request);
    this.grant();
  }

  private grant(): void {
    for (let next = this.queue[0]; next !== undefined; next = this.queue[0]) {
      if (this.owners.size > 0 && (this.isExclusive || next.mode === 'write')) break;
      this.queue.shift();
      this.owners.add(next.client);
      this.isExclusive = next.mode === 'write';
    }
  }
}
