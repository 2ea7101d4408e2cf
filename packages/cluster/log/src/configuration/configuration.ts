import { type Cluster, clusterOf, type NodeId } from '@synod/roles';

/** A member's address and data directory ID in a configuration. Exported as `MemberPlace`. */
export interface MemberInfo {
  /** The `HOST:PORT` at which peers and clients reach it. Empty if the transport needs no address. */
  readonly address: string;
  /** The unique ID of its data directory. A node that loses the directory loses its promises, and is no longer a member. */
  readonly disk: string;
}

/** The membership of a log between two membership changes. */
export interface Configuration {
  /** Configurations are numbered from 1. */
  readonly number: number;
  /** The unique identity of the cluster. A cluster restored from a backup gets a new one. */
  readonly identity: string;
  readonly members: Readonly<Record<NodeId, MemberInfo>>;
  /** The first leader, which starts its election without waiting for a timeout. */
  readonly first?: NodeId;
  /** The number of command indexes skipped before this configuration, because permanently lost members may have used them. */
  readonly skipped?: number;
}

/** The starting point of a configuration's log after a membership change or a restore from a backup. */
export interface ConfigurationStart {
  readonly configuration: Configuration;
  /** The number of commands in earlier configurations, including skipped indexes. */
  readonly index: number;
  /**
   * The number of the previous configuration, if this member can rebuild the application state from its copy of that
   * configuration's log. The old log is kept until the new one has a snapshot. If undefined, the member must fetch a
   * snapshot from a peer.
   */
  readonly earlier?: number;
}

/** The number of indexes skipped at the start of a configuration. */
export function skippedIndexCount(logStart: ConfigurationStart | undefined): number {
  return logStart?.configuration.skipped ?? 0;
}

/** The `Cluster` for a configuration. Members are sorted, because ballot numbers are assigned by position. */
export function toCluster({ members }: Pick<Configuration, 'members'>, name: string): Cluster {
  return clusterOf(Object.keys(members).toSorted(), { name });
}

export function encodeConfiguration(configuration: Configuration): Uint8Array {
  return new TextEncoder().encode(JSON.stringify(configuration));
}

/** @returns undefined if the value is not a configuration */
export function parseConfiguration(value: unknown): Configuration | undefined {
  if (!isObject(value) || !isObject(value['members'])) return undefined;
  const { number, identity, members } = value;
  if (!Number.isSafeInteger(number) || (number as number) < 1 || typeof identity !== 'string')
    return undefined;
  const isValid = Object.values(members as object).every(
    (member) =>
      isObject(member) && typeof member['address'] === 'string' && typeof member['disk'] === 'string',
  );
  return isValid ? (value as unknown as Configuration) : undefined;
}

/** @returns undefined if the value is not the start of a configuration */
export function parseConfigurationStart(value: unknown): ConfigurationStart | undefined {
  if (!isObject(value)) return undefined;
  const { configuration: raw, index, earlier: previousNumber } = value;
  const configuration = parseConfiguration(raw);
  if (configuration === undefined || !Number.isSafeInteger(index)) return undefined;
  if (previousNumber !== undefined && !Number.isSafeInteger(previousNumber)) return undefined;
  return value as unknown as ConfigurationStart;
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export type MemberChange =
  /** Adds a node that was started with an empty data directory and is waiting to join. */
  | { readonly type: 'add'; readonly id: NodeId; readonly address: string }
  /** Replaces a member that has lost its disk with a node that is waiting to join, or updates a member's address. */
  | { readonly type: 'replace'; readonly id: NodeId; readonly address?: string }
  | { readonly type: 'remove'; readonly id: NodeId };
