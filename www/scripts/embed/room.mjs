// The room that an element takes before its frame is measured.

/** The height that most runs need in a column of notes. They need more in a narrow window. */
export const USUAL_HEIGHT = "clamp(620px, 980px - 49vw, 804px)";

/** The text of `embed.css`, for notes that are painted before they load `embed.js`. */
export const PLACEHOLDER_STYLES = `consensus-playground:not(:defined) { display: block; margin-block: 1em; height: ${USUAL_HEIGHT}; }\n`;
