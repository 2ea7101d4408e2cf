import type { LogWorld } from '@synod/simulator';
import type { JSX } from 'preact';

interface NetworkProps {
  readonly world: LogWorld;
  readonly members: readonly string[];
  readonly leader: string | undefined;
  readonly partitioned: readonly string[];
}

/** Draws the members of a replicated log in a ring, with a summary of the in-flight messages on each link. */
export function MemberNetwork({ world, members, leader, partitioned }: NetworkProps): JSX.Element {
  const nodes = members.map((name, index) => {
    const angle = (2 * Math.PI * index) / members.length;
    return { name, x: 180 + 160 * Math.sin(angle), y: 150 - 120 * Math.cos(angle) };
  });
  const links = nodes.flatMap((from) => nodes.filter((to) => to !== from).map((to) => ({ from, to })));
  const messages = world.network.flights.map((packet) => world.network.nameOf(packet));
  const height = Math.max(...nodes.map(({ y }) => y)) + 30;
  return (
    <svg
      class="members"
      viewBox={`-10 0 380 ${height}`}
      role="img"
      aria-label={`${members.length} members, ${messages.length} messages in flight`}
    >
      {links
        .filter(({ from, to }) => from.name < to.name)
        .map(({ from, to }) => (
          <path
            key={`${from.name} ${to.name}`}
            class={partitioned.includes(from.name) || partitioned.includes(to.name) ? 'partitioned' : ''}
            d={`M${from.x} ${from.y}L${to.x} ${to.y}`}
          />
        ))}
      {links.map(({ from, to }) => {
        const types = messages
          .filter((message) => message.from === from.name && message.to === to.name)
          .map(({ type }) => type);
        if (types.length === 0) return null;
        const [dx, dy] = [(to.x - from.x) * 0.33, (to.y - from.y) * 0.33];
        return (
          <g
            key={`${from.name} ${to.name} ${types[0]}`}
            transform={`translate(${from.x + dx} ${from.y + dy})`}
          >
            <g class="in-flight" style={`--from: ${-dx}px ${-dy}px`}>
              <path d="M-7 -6L8 0L-7 6z" transform={`rotate(${(Math.atan2(dy, dx) * 180) / Math.PI})`} />
              <text y="-12">
                {types[0]}
                {types.length > 1 && ` +${types.length - 1}`}
              </text>
            </g>
          </g>
        );
      })}
      {nodes.map(({ name, x, y }) => (
        <g
          key={name}
          class={`member ${name === leader ? 'leader' : ''} ${world.node(name).up ? '' : 'down'}`}
        >
          <circle cx={x} cy={y} r="24" />
          <text x={x} y={y + 4}>
            {name}
          </text>
        </g>
      ))}
    </svg>
  );
}
