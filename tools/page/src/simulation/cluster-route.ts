import type { Navigation } from '../workspace/use-address.js';

/** The run of a cluster as the address has it: `#cluster/KIND/TOKEN/POSITION`. */
export interface ClusterRoute {
  readonly kind: string;
  /** The packed moves. It is empty for a new cluster, and a number for a seed. */
  readonly token: string;
  /** Undefined for the end. */
  readonly position: number | undefined;
  readonly goTo: (position: number) => void;
  /** @param isFork whether the new run lacks steps of the old one */
  readonly change: (token: string, isFork: boolean) => void;
}

export function clusterRoute({ route, workspace, setRoute, open }: Navigation): ClusterRoute {
  const [name, token = '', position = ''] = route;
  const kind = name === 'own' || name === 'log' ? name : 'paxos';
  return {
    kind,
    token,
    position: /^\d+$/.test(position) ? Number(position) : undefined,
    goTo: (next) => setRoute([kind, token, String(next)]),
    change: (next, isFork) => (isFork ? open('cluster', workspace, [kind, next]) : setRoute([kind, next])),
  };
}
