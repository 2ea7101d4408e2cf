import type { JSX } from 'preact';
import type { OpenedFile } from '../types.js';

/** Reads files as text. The encoding is UTF-8, unless a file starts with a UTF-16 byte order mark. */
export function readFiles(files: Iterable<File>): Promise<readonly OpenedFile[]> {
  return Promise.all(
    Array.from(files, async (file) => {
      const bytes = new Uint8Array(await file.arrayBuffer());
      const [first, second] = bytes;
      const encoding =
        first === 0xff && second === 0xfe
          ? 'utf-16le'
          : first === 0xfe && second === 0xff
            ? 'utf-16be'
            : 'utf-8';
      return { name: file.name, text: new TextDecoder(encoding).decode(bytes) };
    }),
  );
}

/** A button that opens files. */
export function OpenFiles(props: {
  label: string;
  open: (files: readonly OpenedFile[]) => void;
}): JSX.Element {
  return (
    <label class="btn file">
      {props.label}
      <input
        type="file"
        multiple
        onChange={({ currentTarget }) => {
          const reading = readFiles(currentTarget.files ?? []);
          // Reset the input, so that the same file can be opened again.
          currentTarget.value = '';
          void reading.then(props.open);
        }}
      />
    </label>
  );
}

/** Downloads the text as a file. */
export function saveFile(name: string, text: string): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([text], { type: 'text/plain' }));
  link.download = name;
  link.click();
  URL.revokeObjectURL(link.href);
}
