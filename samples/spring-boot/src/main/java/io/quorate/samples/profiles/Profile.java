package io.quorate.samples.profiles;


import java.io.Serializable;

/** What a user says about themselves. It is stored as JSON, and cached by Java serialization. */
public record Profile(String displayName, String city) implements Serializable {}
