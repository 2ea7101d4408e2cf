/** Synod's mark, a bar and a dot, as an SVG path in a box of 16 by 16. */
export const markPath: string = 'M1 0h3v16H1zM6.5 8a4.5 4.5 0 0 0 9 0a4.5 4.5 0 0 0-9 0z';
