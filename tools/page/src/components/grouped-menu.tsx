import type { JSX } from 'preact';
import { useId, useRef } from 'preact/hooks';

interface GroupedMenuProps {
  readonly label: string;
  readonly groups: readonly {
    readonly group: string;
    readonly entries: readonly { readonly name: string; readonly title: string }[];
  }[];
  readonly current: string;
  readonly onSelect: (name: string) => void;
}

/** A button that opens a popover menu, with one column of entries per group. */
export function GroupedMenu({ label, groups, current, onSelect }: GroupedMenuProps): JSX.Element {
  const id = useId();
  const panel = useRef<HTMLDivElement>(null);
  return (
    <>
      <button type="button" class="btn" popovertarget={id}>
        {label}
      </button>
      <div class="index" id={id} ref={panel} popover="auto">
        {groups.map(({ group, entries }) => (
          <section key={group}>
            <h2>{group}</h2>
            {entries.map(({ name, title }) => (
              <button
                type="button"
                key={name}
                value={name}
                aria-current={name === current ? 'true' : undefined}
                onClick={() => {
                  panel.current?.hidePopover();
                  onSelect(name);
                }}
              >
                {title}
              </button>
            ))}
          </section>
        ))}
      </div>
    </>
  );
}
