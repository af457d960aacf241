package io.quorate.kotlintests

import com.fasterxml.jackson.annotation.JsonAlias
import com.fasterxml.jackson.annotation.JsonInclude
import com.fasterxml.jackson.annotation.JsonProperty
import com.fasterxml.jackson.annotation.JsonSubTypes
import com.fasterxml.jackson.annotation.JsonTypeInfo
import com.fasterxml.jackson.databind.ObjectMapper
import io.quorate.jackson.JacksonCodec
import java.math.BigDecimal
import java.time.Instant
import java.time.LocalDate
import java.util.UUID
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Test

enum class Plan { FREE, PRO }

data class Customer(val id: UUID, val email: String, val plan: Plan = Plan.FREE, val isVerified: Boolean = false)

data class Price(val amount: BigDecimal, val currency: String) {
    init {
        require(currency.length == 3)
    }
}

data class Position(val sku: String, val count: Int, val price: Price) {
    val total get() = price.amount * count.toBigDecimal()
}

data class Bill(val positions: List<Position>, val due: LocalDate?, val tags: Set<String> = emptySet())

data class Toggle(var name: String = "", var isEnabled: Boolean = false, var share: Double = 0.0)

data class Defaults(val theme: String = "light", val size: Int = 20, val words: Map<String, List<String>> = mapOf())

@JsonInclude(JsonInclude.Include.NON_NULL)
data class Grant(@JsonProperty("access_token") val token: String, @JsonAlias("scope") val scopes: List<String>?, val ends: Instant?)

@JvmInline
value class Sku(val text: String)

data class Stock(val sku: Sku, val left: UInt, val other: Sku?)

@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "state")
@JsonSubTypes(JsonSubTypes.Type(Running::class), JsonSubTypes.Type(Failed::class))
sealed class Progress

data class Running(val since: Instant) : Progress()

data class Failed(val tries: Int) : Progress()

data class Task(val history: List<Progress>, val range: IntRange, val owner: Pair<String, Long>)

data class Envelope(val headers: Map<String, Any?>, val body: Box<Customer>)

data class Phrase(val text: String) {
    val words by lazy { text.split(" ").size }
}

/** As entities for JPA are written. */
open class Row {
    var id: Long? = null
    lateinit var title: String
    var readers: MutableList<String> = mutableListOf()

    override fun toString() = "$id $title $readers"
}

/** Its primary constructor takes no property. */
class Person(fullName: String) {
    var first = fullName.substringBefore(" ")
    var last = fullName.substringAfter(" ")

    constructor() : this("")

    override fun toString() = "$first/$last"
}

private val noon = Instant.parse("2026-05-06T12:00:00.123456Z")
private val customer = Customer(UUID(1, 2), "zoë@example.org", Plan.PRO, true)
private val position = Position("tea", 2, Price(BigDecimal("19.90"), "EUR"))

val ordinaryValues: List<Any> = listOf(
    customer, position.price, position, Bill(listOf(position), null, setOf("a", "b")), Toggle("new", true, 0.25),
    Defaults("dark", 5, mapOf("a" to listOf("b"))), Grant("t", listOf("read"), null), Stock(Sku("tea"), UInt.MAX_VALUE, Sku("mate")), Running(noon),
    Task(listOf(Running(noon), Failed(2)), 1..3, "zoë" to 7L), Envelope(mapOf("tries" to 1, "trace" to null), Box(customer)), Phrase("a b"),
    Row().apply { id = 1; title = "t"; readers.add("r") }, Person("Ada Lovelace"),
)

/** The fixture has a line for each value, as 0.9.0 wrote it and read it back whole. */
class OrdinaryClassesTest {
    @Test
    fun shouldWriteAndReadTheSameJsonWhenTheLastReleaseStoredAClassWhole() {
        val stored = javaClass.getResource("/ordinary-kotlin-0.9.0.jsonl")!!.readText().trim().lines()
        assertEquals(ordinaryValues.size, stored.size)
        for ((value, json) in ordinaryValues.zip(stored)) {
            val codec = JacksonCodec.of(value.javaClass)
            assertEquals(ObjectMapper().readTree(json), ObjectMapper().readTree(codec.encode(value)))
            assertEquals("$value", "${codec.decode(json.toByteArray())}")
        }
    }
}
